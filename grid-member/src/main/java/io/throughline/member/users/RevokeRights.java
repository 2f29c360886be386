package io.throughline.member.users;

import io.throughline.admin.users.UserRight;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        description = {
            "Takes rights away from a user.",
            "Each option undoes the same option of 'add', and leaves what the user's other rights need. --read takes all rights on the map."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} shop --write kv"})
final class RevokeRights implements Callable<Integer> {

    @Parameters(paramLabel = "NAME", description = "The user's role in PostgreSQL. Capitals count.")
    private String name = "";

    @Mixin
    private RightOptions options = new RightOptions();

    @Mixin
    private UsersOutput output = new UsersOutput();

    @Mixin
    private ChangeOptions change;

    RevokeRights(UsersSite site) {
        this.change = new ChangeOptions(site, output);
    }

    @Override
    public Integer call() {
        List<UserRight> rights = options.rights();
        if (rights.isEmpty()) {
            throw output.misuse("Name the rights to take away, such as --write MAP.");
        }
        return change.run(config -> name, users -> users.revoke(name, rights));
    }
}
