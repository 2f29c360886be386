package io.throughline.member.users;

import io.throughline.mapstore.config.Secret;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add",
        description = {
            "Creates a user, or gives one more rights or a new password.",
            "A role that exists for other purposes keeps its password and its grants."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${COMMAND-FULL-NAME} shop --write kv --password-file shop.password",
            "  ${COMMAND-FULL-NAME} shop --read 'jobs-*' --dry-run"
        })
final class AddUser implements Callable<Integer> {

    @Parameters(paramLabel = "NAME", description = "The user's role in PostgreSQL. Capitals count.")
    private String name = "";

    @Mixin
    private RightOptions options = new RightOptions();

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "A file with the user's password. A new user needs it.")
    private @Nullable Path passwordFile;

    @Option(names = "--reset-password", description = "Set the password even if Throughline did not make the role.")
    private boolean resetPassword;

    @Mixin
    private UsersOutput output = new UsersOutput();

    @Mixin
    private ChangeOptions change;

    AddUser(UsersSite site) {
        this.change = new ChangeOptions(site, output);
    }

    @Override
    public Integer call() {
        if (resetPassword && passwordFile == null) {
            throw output.misuse("--reset-password needs --password-file.");
        }
        Secret password = change.userPassword(passwordFile);
        return change.run(config -> name, users -> users.add(name, password, resetPassword, options.rights()));
    }
}
