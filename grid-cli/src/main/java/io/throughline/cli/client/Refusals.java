package io.throughline.cli.client;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.member.pages.GridLogin;
import io.throughline.member.pages.MemberPages;
import java.io.IOException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Tells a refused login, a missing right or a distrusted certificate from a member that does not answer. Thread-safe. */
public final class Refusals {

    private static final String OTHER_LOGIN = " To choose the login, give --user and --password-file.";

    private final GridLogin login;
    private volatile @Nullable CommandFailed refusal;
    private volatile boolean answered;

    public Refusals(GridLogin login) {
        this.login = login;
    }

    /** Returns the same pages, whose outcomes count for {@link #throwUnlessAnswered}. */
    public MemberPages watch(MemberPages member) {
        return new MemberPages() {
            @Override
            public String read(String path) throws IOException {
                try {
                    String page = member.read(path);
                    answered = true;
                    return page;
                } catch (IOException e) {
                    note(member, e);
                    throw e;
                }
            }

            @Override
            public String toString() {
                return member.toString();
            }
        };
    }

    private void note(MemberPages member, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        if (isDenial(text)) {
            refusal = denial(text, login);
        } else if (failure instanceof SSLException tls && tls.getCause() instanceof CertificateException) {
            refusal = ofTls(member.toString(), tls);
        }
    }

    /** @throws CommandFailed if a watched member has refused, and none has answered */
    public void throwUnlessAnswered() {
        CommandFailed found = refusal;
        if (found != null && !answered) {
            throw found;
        }
    }

    static boolean isDenial(String text) {
        return CodedMessage.in(text)
                .filter(coded -> coded.code().equals(ErrorCode.ACCESS_DENIED.name()))
                .isPresent();
    }

    static CommandFailed denial(String text, GridLogin login) {
        return new CommandFailed(
                ExitCode.REFUSED,
                Sentence.of(CodedMessage.in(text).orElseThrow().toString())
                        + (login.isSecure()
                                ? OTHER_LOGIN
                                : " The command has sent no login. Name a folder whose throughline.yaml is valid and has the members' block security."));
    }

    static CommandFailed ofTls(String member, SSLException failure) {
        return new CommandFailed(
                ExitCode.FAILED,
                "TLS with " + member + " has failed: " + Sentence.of(String.valueOf(failure.getMessage()))
                        + (failure.getCause() instanceof CertificateException
                                ? " No password was sent. Check that security.tls.authority names the members' ca.pem."
                                : " Check that the member was started with the block security. No password is sent without TLS."),
                failure);
    }
}
