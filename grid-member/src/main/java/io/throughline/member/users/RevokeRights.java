package io.throughline.member.users;

import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.config.Right;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "revoke",
        description = {
            "Takes rights away from a user.",
            "--read takes all rights on the map, and --write leaves reading. --process takes the right to run processors on all maps."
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
        return change.run(
                config -> name,
                users -> users.revoke(name, rights),
                user -> rights.stream()
                        .flatMap(right -> right.right() == Right.WRITE
                                ? Stream.of(right, new UserRight(Right.DELETE, right.map()))
                                : Stream.of(right))
                        .filter(right ->
                                user.rights().contains(right) || user.disputed().containsKey(right))
                        .findFirst()
                        .map(right -> name + " still has '" + right
                                + "', as an administrator, through another role or through PUBLIC. Revoke it there."));
    }
}
