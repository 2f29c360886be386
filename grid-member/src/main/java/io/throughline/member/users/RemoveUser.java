package io.throughline.member.users;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description = {
            "Locks a user out of the grid.",
            "Its role is dropped only if Throughline has made it and nothing else uses it."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        footerHeading = "%nExamples:%n",
        footer = {"  ${COMMAND-FULL-NAME} shop"})
final class RemoveUser implements Callable<Integer> {

    @Parameters(paramLabel = "NAME", description = "The user's role in PostgreSQL. Capitals count.")
    private String name = "";

    @Mixin
    private UsersOutput output = new UsersOutput();

    @Mixin
    private ChangeOptions change;

    RemoveUser(UsersSite site) {
        this.change = new ChangeOptions(site, output);
    }

    @Override
    public Integer call() {
        return change.run(config -> name, users -> users.remove(name));
    }
}
