package io.throughline.cli.client;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.hazelcast.probe.LoginProbe;
import io.throughline.member.pages.GridLogin;
import io.throughline.tls.pem.TlsFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Connects to the members with a {@link Caller}'s TLS and login, and finds out why if that fails. Thread-safe. */
public final class MemberAccess {

    public static final MemberAccess ANONYMOUS = new MemberAccess(GridLogin.NONE, null);

    private static final int PLAIN_MILLIS = 1_000;
    /** A member may ask every shard about a password. */
    private static final int LOGIN_MILLIS = 8_000;

    private static final int MOST_ASKED = 3;

    private final GridLogin login;
    private final SecurityConfig.@Nullable Certificates tls;

    MemberAccess(GridLogin login, SecurityConfig.@Nullable Certificates tls) {
        this.login = login;
        this.tls = tls;
    }

    public GridLogin login() {
        return login;
    }

    /**
     * @param advice what to do if no member answers
     * @throws CommandFailed with {@link ExitCode#NOT_RUNNING} if none does, and with another code if the login or TLS fails
     */
    public HazelcastInstance connect(ClientConfig config, String advice) {
        try {
            return HazelcastClient.newHazelcastClient(login.applyTo(config));
        } catch (IllegalStateException e) {
            List<String> addresses = config.getNetworkConfig().getAddresses();
            throw addresses.parallelStream()
                    .limit(MOST_ASKED)
                    .flatMap(address -> refusal(address, config.getClusterName()).stream())
                    .findFirst()
                    .orElseGet(() -> new CommandFailed(
                            ExitCode.NOT_RUNNING,
                            "No member of the cluster '" + config.getClusterName() + "' answers at "
                                    + String.join(", ", addresses) + ". " + advice,
                            e));
        }
    }

    private Optional<CommandFailed> refusal(String address, String cluster) {
        try (Socket socket = new Socket()) {
            HostAndPort member =
                    HostAndPort.parse(address.contains(":") ? address : address + ":" + NetworkConfig.DEFAULT_PORT);
            socket.connect(new InetSocketAddress(member.host(), member.port()), PLAIN_MILLIS);
            socket.setSoTimeout(tls == null ? PLAIN_MILLIS : LOGIN_MILLIS);
            Optional<String> error = tls == null
                    ? LoginProbe.error(socket, cluster, null)
                    : LoginProbe.error(
                            encrypted(socket, member, tls),
                            cluster,
                            login.credentials().orElseThrow());
            return error.filter(Refusals::isDenial).map(text -> Refusals.denial(text, login));
        } catch (SSLException e) {
            return Optional.of(Refusals.ofTls(address, e));
        } catch (IOException | IllegalArgumentException silent) {
            return Optional.empty();
        }
    }

    private static Socket encrypted(Socket socket, HostAndPort member, SecurityConfig.Certificates tls)
            throws IOException {
        SSLSocket encrypted = (SSLSocket) TlsFiles.ofCaller(tls.authority(), tls.memberName())
                .context()
                .getSocketFactory()
                .createSocket(socket, member.host(), member.port(), true);
        try {
            encrypted.startHandshake();
        } catch (SocketException reset) {
            // A member without security closes the connection with the greeting unread.
            throw new SSLException(reset.getMessage(), reset);
        }
        return encrypted;
    }
}
