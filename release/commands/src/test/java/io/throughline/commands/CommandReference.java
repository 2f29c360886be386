package io.throughline.commands;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes picocli's models as a Markdown table. It takes the first paragraph of a command's help, so that must be understood without the
 * rest. Options are only named, because {@code --help} explains them.
 */
final class CommandReference {

    private static final Set<String> DEVELOPER_TOOLS = Set.of("grid bench", "grid torture");

    /** Quoted text, flags, URLs, settings, names with an underscore, and files. */
    private static final Pattern CODE = Pattern.compile(
            "(?<!\\w)'([^']+)'(?!\\w)|(--[a-z-]+|\\w+://[\\w@:/]*|\\w+-\\w+: [\\w-]+|\\w*_\\w+|[\\w-]*(?:\\.[a-z-]{3,})+)");

    private final List<CommandSpec> commands = new ArrayList<>();

    CommandReference(CommandSpec... programs) {
        Stream.of(programs).forEach(this::add);
    }

    private void add(CommandSpec command) {
        commands.add(command);
        if (!DEVELOPER_TOOLS.contains(command.qualifiedName())
                && original(command).isEmpty()) {
            subcommands(command).forEach(this::add);
        }
    }

    String overview() {
        return commands.stream()
                .filter(command -> !command.qualifiedName().equals("grid"))
                .map(this::row)
                .collect(joining("", GeneratedPage.header("command", "purpose", "options"), ""));
    }

    static String exitCodes(CommandSpec command) {
        return command.usageMessage().exitCodeList().entrySet().stream()
                .map(code -> GeneratedPage.row(code.getKey(), markdown(code.getValue())))
                .collect(joining("", GeneratedPage.header("code", "meaning"), ""));
    }

    private String row(CommandSpec command) {
        return original(command)
                .map(first -> GeneratedPage.row(usage(command), "See `" + name(first) + "`.", ""))
                .orElseGet(() -> GeneratedPage.row(
                        usage(command), markdown(command.usageMessage().description()[0]), options(command)));
    }

    /** Both programs have some commands, such as {@code users}. Only the first of them is described. */
    private Optional<CommandSpec> original(CommandSpec command) {
        return commands.subList(0, commands.indexOf(command)).stream()
                .filter(earlier -> earlier.userObject().getClass().isInstance(command.userObject()))
                .findFirst();
    }

    /** Sorts by name, because the order in which modules add their commands depends on the class path. */
    private static Stream<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .sorted(Comparator.comparing(CommandSpec::name));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^grid ", "");
    }

    private static String usage(CommandSpec command) {
        return command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .map(argument ->
                        argument.arity().min() == 0 ? " [" + argument.paramLabel() + "]" : " " + argument.paramLabel())
                .collect(joining("", "`" + name(command), "`"));
    }

    private static String options(CommandSpec command) {
        if (DEVELOPER_TOOLS.contains(command.qualifiedName())) {
            return "See `--help`.";
        }
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .flatMap(CommandReference::names)
                .sorted()
                .map(name -> "`" + name + "`")
                .collect(joining(" "));
    }

    private static Stream<String> names(OptionSpec option) {
        return Stream.of(option.names()).map(name -> option.negatable() ? name.replace("--", "--[no-]") : name);
    }

    private static String markdown(String help) {
        return CODE.matcher(help).replaceAll("`$1$2`");
    }
}
