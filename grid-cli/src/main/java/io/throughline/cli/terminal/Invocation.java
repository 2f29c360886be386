package io.throughline.cli.terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * How the user has named the program and the grid.
 *
 * @param option {@code --dir} or {@code --config}, or empty if the user has typed neither
 */
record Invocation(CommandLine root, String program, String option, String folder) {

    /** A command ends with its quotation or its line, or before a comment, a shell's operator or the next command. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(?<=')\\./grid ([^'\\n]+)(?=')|(?<![^\\s(])\\./grid (.+?)(?= &&| \\||  |\\)| '?\\./grid |$)");

    private static final Pattern NEEDS_NO_FOLDER = Pattern.compile(" --(dir|config|help)\\b");

    static Invocation of(String program, ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        for (CommandLine command : commands) {
            for (String option : List.of("--dir", "--config")) {
                Object given = command.getParseResult().matchedOptionValue(option, (Object) "");
                // Only load takes a file as --config.
                if (given instanceof Path folder && !Files.isRegularFile(folder)) {
                    return new Invocation(commands.get(0), word(program), option, word(folder.toString()));
                }
            }
        }
        return new Invocation(commands.get(0), word(program), "", "");
    }

    /** Escapes with backslashes, because hints stand in quotation marks themselves. */
    static String word(String text) {
        return text.replaceAll("[^\\p{L}\\p{N}_./:=@%+,-]", "\\\\$0");
    }

    /** Returns the text with each of its commands as this user would type it. */
    String retype(String text) {
        return COMMAND.matcher(text).replaceAll(found -> Matcher.quoteReplacement(retype(text, found)));
    }

    private String retype(String text, MatchResult found) {
        boolean quoted = found.group(1) != null;
        String arguments = found.group(quoted ? 1 : 2);
        CommandLine command = root;
        for (String name : arguments.split("[ .,;]", -1)) {
            CommandLine below = command.getSubcommands().get(name);
            if (below == null) {
                break;
            }
            command = below;
        }
        if (command.equals(root) && !arguments.contains("--help")) {
            return found.group(); // It may be a folder with that name.
        }
        // Without quotation marks, a command in a sentence is only mentioned.
        boolean isToBeTyped = quoted
                || Stream.of("  ", "&& ", "| ").anyMatch(lead -> text.startsWith(lead, found.start() - lead.length()));
        boolean addsFolder = isToBeTyped
                && command.getCommandSpec().optionsMap().containsKey(option)
                && !NEEDS_NO_FOLDER.matcher(arguments).find();
        return program + " " + (addsFolder ? withFolder(command, arguments) : arguments);
    }

    /** A hint may end with an option whose value the user has to add. */
    private String withFolder(CommandLine command, String arguments) {
        int space = arguments.lastIndexOf(' ');
        OptionSpec last = command.getCommandSpec().optionsMap().get(arguments.substring(space + 1));
        int end = last != null && last.arity().min() > 0 ? space : arguments.length();
        return arguments.substring(0, end) + " " + option + " " + folder + arguments.substring(end);
    }

    boolean wouldChange(String text) {
        return text.contains(Hints.AS_WRITTEN)
                && COMMAND.matcher(text)
                        .results()
                        .anyMatch(found -> !retype(text, found).equals(found.group()));
    }

    /** Says in one sentence what {@link #retype(String)} would change. */
    String advice() {
        String name = program.equals(Hints.AS_WRITTEN) ? "" : "type " + program + " for " + Hints.AS_WRITTEN;
        String place = option.isEmpty() ? "" : "add " + option + " " + folder;
        return "To run a command that is named above, " + name + (name.isEmpty() || place.isEmpty() ? "" : " and ")
                + place;
    }
}
