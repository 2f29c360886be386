package io.throughline.member.users;

import io.throughline.admin.GridUsers;
import io.throughline.mapstore.config.Secret;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "setup",
        description = {
            "Creates or repairs the users' groups and their grants.",
            "It also takes the columns that maps omit from the users that 'users add' has made.",
            "You can run it again at any time."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} --password-file throughline_admin.password"})
final class SetUpUsers implements Callable<Integer> {

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Also create the grid's first administrator, or set its password, from this file.")
    private @Nullable Path passwordFile;

    @Mixin
    private UsersOutput output = new UsersOutput();

    @Mixin
    private ChangeOptions change;

    SetUpUsers(UsersSite site) {
        this.change = new ChangeOptions(site, output);
    }

    @Override
    public Integer call() {
        Secret password = change.userPassword(passwordFile);
        return change.run(GridUsers::administrator, users -> users.repair(password));
    }
}
