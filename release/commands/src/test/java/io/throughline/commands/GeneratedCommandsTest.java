package io.throughline.commands;

import io.throughline.cli.GridMain;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** The reference of the commands says what their help says. With {@code -Dgenerate}, this test writes it. */
class GeneratedCommandsTest {

    private final GeneratedPage page = new GeneratedPage("reference/cli.md");
    private final CommandSpec grid = GridMain.commandLine().getCommandSpec();
    private final CommandSpec member = MemberCommand.commandLine().getCommandSpec();

    @Test
    void the_commands_and_their_options_are_up_to_date() throws IOException {
        page.assertHolds("overview", new CommandReference(grid, member).overview());
    }

    @Test
    void the_exit_codes_are_up_to_date() throws IOException {
        page.assertHolds("exit codes of grid", CommandReference.exitCodes(grid));
        page.assertHolds("exit codes of grid-member", CommandReference.exitCodes(member));
    }
}
