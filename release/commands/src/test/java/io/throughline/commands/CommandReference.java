package io.throughline.commands;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes picocli's models as Markdown. It takes the first paragraph of a command's help, and the first sentence and the default
 * of an option's help, so these must be understood without the rest. An option that several commands have stands once.
 */
final class CommandReference {

    private static final Set<String> DEVELOPER_TOOLS = Set.of("grid bench", "grid torture");
    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=\\.) ");

    /** Quoted text, flags, URLs, settings, names with an underscore, and files. */
    private static final Pattern CODE = Pattern.compile(
            "(?<!\\w)'([^']+)'(?!\\w)|(--[a-z-]+|\\w+://[\\w@:/]*|\\w+-\\w+: [\\w-]+|\\w*_\\w+|[\\w-]*(?:\\.[a-z-]{3,})+)");

    private final List<CommandSpec> commands = new ArrayList<>();
    private final Map<String, List<CommandSpec>> commandsByOption = new LinkedHashMap<>();

    CommandReference(CommandSpec... programs) {
        Stream.of(programs).forEach(this::add);
    }

    private void add(CommandSpec command) {
        commands.add(command);
        if (!DEVELOPER_TOOLS.contains(command.qualifiedName()) && !isRepeated(command)) {
            options(command)
                    .forEach(option -> commandsByOption
                            .computeIfAbsent(option, text -> new ArrayList<>())
                            .add(command));
            subcommands(command).forEach(this::add);
        }
    }

    String sharedOptions() {
        return groups("");
    }

    String commands() {
        return commands.stream()
                .filter(command -> !command.qualifiedName().equals("grid"))
                .map(this::section)
                .collect(joining());
    }

    static String exitCodes(CommandSpec command) {
        return command.usageMessage().exitCodeList().entrySet().stream()
                .map(code -> GeneratedPage.row(code.getKey(), markdown(code.getValue())))
                .collect(joining("", GeneratedPage.header("code", "meaning"), ""));
    }

    private String section(CommandSpec command) {
        String heading = "### " + name(command) + "\n\n";
        if (isRepeated(command)) {
            return heading + "See [`%1$s`](#%1$s).".formatted(command.name()) + "\n\n";
        }
        String arguments = command.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .map(argument ->
                        argument.arity().min() == 0 ? "[" + argument.paramLabel() + "]" : argument.paramLabel())
                .collect(joining(" "));
        String summary = (arguments.isEmpty() ? "" : "`" + name(command) + " " + arguments + "`: ")
                + markdown(command.usageMessage().description()[0])
                + (DEVELOPER_TOOLS.contains(command.qualifiedName()) ? " `--help` lists its options." : "");
        String own = options(command)
                .filter(option -> List.of(command).equals(commandsByOption.get(option)))
                .collect(joining());
        return heading + wrap(summary, "") + "\n" + (own.isEmpty() ? "" : own + "\n") + groups(name(command));
    }

    /** Returns the shared options of one family of commands, such as {@code shards}, or for "" those of several families. */
    private String groups(String family) {
        Map<List<CommandSpec>, String> groups = new LinkedHashMap<>();
        commandsByOption.forEach((option, sharers) -> {
            if (sharers.size() > 1 && commonFamily(sharers).equals(family)) {
                groups.merge(sharers, option, String::concat);
            }
        });
        return groups.entrySet().stream()
                .map(group -> wrap("For " + names(group.getKey()) + ":", "") + "\n" + group.getValue() + "\n")
                .collect(joining());
    }

    private static String commonFamily(List<CommandSpec> sharers) {
        List<String> families = sharers.stream()
                .map(command -> name(command).split(" ", 2)[0])
                .distinct()
                .toList();
        return families.size() == 1 ? families.get(0) : "";
    }

    /** Writes {@code shards *} for all subcommands of {@code shards}. */
    private static String names(List<CommandSpec> sharers) {
        return sharers.stream()
                .map(command -> command.parent() != null
                                && subcommands(command.parent()).allMatch(sharers::contains)
                        ? name(command.parent()) + " *"
                        : name(command))
                .distinct()
                .collect(joining("`, `", "`", "`"));
    }

    /** Both programs have some commands, such as {@code users}. */
    private boolean isRepeated(CommandSpec command) {
        return commands.subList(0, commands.indexOf(command)).stream()
                .anyMatch(earlier -> earlier.userObject().getClass().isInstance(command.userObject()));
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

    private static Stream<String> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .map(option ->
                        wrap("* `" + usage(option) + "`" + condition(option) + ": " + markdown(meaning(option)), "  "));
    }

    private static String usage(OptionSpec option) {
        String names = String.join(", ", option.names());
        return (option.negatable() ? names.replace("--", "--[no-]") : names)
                + (option.arity().max() == 0 ? "" : "=" + option.paramLabel());
    }

    /** An option of a group works only together with the group's required options. */
    private static String condition(OptionSpec option) {
        if (option.group() == null || option.group().exclusive() || option.required()) {
            return "";
        }
        return option.group().options().stream()
                .filter(OptionSpec::required)
                .map(required -> ", with `" + required.longestName() + "`")
                .collect(joining());
    }

    private static String meaning(OptionSpec option) {
        List<String> sentences = BETWEEN_SENTENCES
                .splitAsStream(String.join(" ", option.description()))
                .toList();
        String byDefault = sentences.stream()
                .filter(sentence -> sentence.startsWith("Default: "))
                .map(sentence -> sentence.replace("the environment variable ", ""))
                .findFirst()
                .orElseGet(() -> declaredDefault(option));
        String meaning = (sentences.get(0) + " " + byDefault).strip();
        return meaning.endsWith(".") ? meaning : meaning + ".";
    }

    /** Takes the fallback from <code>${env:NAME:-fallback}</code>, whatever this machine's environment holds. */
    private static String declaredDefault(OptionSpec option) {
        option.command().interpolateVariables(false);
        String declared = Objects.requireNonNullElse(option.defaultValue(), "");
        option.command().interpolateVariables(true);
        String value = declared.replaceAll("\\$\\{[\\w:]+?(?::-(.*))?}", "$1");
        return value.isEmpty() ? "" : "Default: " + value;
    }

    private static String markdown(String help) {
        return CODE.matcher(help).replaceAll("`$1$2`");
    }

    private static String wrap(String text, String indent) {
        return text.replaceAll("(.{1,138})(?: (?!\\*)|$)", indent + "$1\n").stripLeading();
    }
}
