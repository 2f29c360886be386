package io.throughline.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.GridMain;
import io.throughline.member.MemberCommand;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** The {@code --help} of every command. Only this module has all commands on one class path. */
class HelpTest {

    static Stream<Named<CommandLine>> commands() {
        return Stream.of(GridMain.commandLine(), new CommandLine(new MemberCommand()))
                .flatMap(root -> Stream.concat(Stream.of(root), root.getSubcommands().values().stream()))
                .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                .map(command -> Named.of(command.getCommandSpec().qualifiedName(), command));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void it_has_examples(CommandLine command) {
        assertThat(examples(command)).contains(command.getCommandSpec().qualifiedName());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void its_examples_use_only_options_that_exist(CommandLine command) {
        List<String> used = Pattern.compile("--[a-z-]+")
                .matcher(examples(command))
                .results()
                .map(MatchResult::group)
                .toList();
        List<String> options = Stream.concat(Stream.of(command), command.getSubcommands().values().stream())
                .flatMap(each -> each.getCommandSpec().optionsMap().keySet().stream())
                .toList();

        assertThat(used).isSubsetOf(options);
    }

    @ParameterizedTest
    @MethodSource("commands")
    void it_says_what_each_option_and_argument_is_for(CommandLine command) {
        assertThat(command.getCommandSpec().args())
                .filteredOn(argument -> !argument.hidden())
                .allSatisfy(argument -> assertThat(String.join(" ", argument.description()))
                        .as(argument.toString())
                        .isNotBlank()
                        .doesNotStartWith("Default"));
    }

    private static String examples(CommandLine command) {
        String help = command.getUsageMessage(Ansi.OFF);
        assertThat(help).contains("Examples:");
        return help.substring(help.indexOf("Examples:"));
    }
}
