package io.throughline.member.users;

import io.throughline.admin.GridUsers;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = {"Shows each user's rights as the members see them, and where shards disagree."},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} --json"})
final class ListUsers implements Callable<Integer> {

    @Mixin
    private UsersOutput output = new UsersOutput();

    private final UsersSite site;

    ListUsers(UsersSite site) {
        this.site = site;
    }

    @Override
    public Integer call() {
        return output.run(site, config -> {
            output.users(GridUsers.list(config));
            return 0;
        });
    }
}
