package io.throughline.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.GridMain;
import io.throughline.member.MemberCommand;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The reference of the commands says what their help says. With {@code -Dgenerate}, this test writes it. */
class GeneratedCommandsTest {

    private final GeneratedPage page = new GeneratedPage("reference/cli.md");
    private final CommandSpec grid = GridMain.commandLine().getCommandSpec();
    private final CommandSpec member = MemberCommand.commandLine().getCommandSpec();

    @Test
    void the_commands_and_their_options_are_up_to_date() throws IOException {
        CommandReference reference = new CommandReference(grid, member);

        page.assertHolds("shared options", reference.sharedOptions());
        page.assertHolds("commands", reference.commands());
    }

    @Test
    void the_exit_codes_are_up_to_date() throws IOException {
        page.assertHolds("exit codes of grid", CommandReference.exitCodes(grid));
        page.assertHolds("exit codes of grid-member", CommandReference.exitCodes(member));
    }

    @Test
    void a_default_does_not_come_from_the_environment() {
        member.addOption(OptionSpec.builder("--tools")
                .type(String.class)
                .defaultValue("${env:PATH:-bin}")
                .description("The folder of the tools.")
                .build());

        assertThat(new CommandReference(member).commands()).contains("The folder of the tools. Default: bin.");
    }
}
