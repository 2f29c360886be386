package io.throughline.cli.terminal;

import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Prints the commands in hints as the user would type them. Every module, and every member, writes a hint as {@code './grid status'}. On
 * its way through picocli's writers, it gets the program's real name and the user's {@code --dir} or {@code --config}.
 *
 * <p>A key or a value can look exactly like a hint, and must never change. So only the commands that handle no entries have their text
 * rewritten, and never their JSON. The output of all others passes untouched, and one more line on standard error says what to type.
 *
 * <p>An instance serves one execution, whose threads may all print.
 */
public final class Hints {

    /** The launchers set this system property to the program's name. Without it, hints stay as they are written. */
    public static final String PROGRAM_PROPERTY = "throughline.program";

    static final String AS_WRITTEN = "./grid";

    private static final Set<String> WITHOUT_ENTRIES = Set.of(
            "up",
            "restart",
            "secure",
            "shards",
            "down",
            "destroy",
            "status",
            "doctor",
            "size",
            "users",
            "certificates");

    /** Even those commands may pass on an error in which a member or PostgreSQL quotes a row. */
    private static final Pattern QUOTED_ROW =
            Pattern.compile("(?i)\\b(?:keys?|values?) ['\"(\\[]|\\b(?:ERROR|Detail): |\\[(?:REFUSED|UNKNOWN) ");

    private final String program;
    private volatile boolean rewrites;
    private volatile @Nullable Invocation invocation;
    private volatile boolean leftInOutput;
    private volatile boolean leftInErrors;

    Hints(String program) {
        this.program = program;
    }

    /** Returns the program's name as a word for a shell. */
    public static String program() {
        return Invocation.word(System.getProperty(PROGRAM_PROPERTY, AS_WRITTEN));
    }

    /** Runs a command, and returns its exit status. */
    public static int execute(CommandLine root, String... arguments) {
        String program = System.getProperty(PROGRAM_PROPERTY);
        return program == null ? root.execute(arguments) : new Hints(program).run(root, arguments);
    }

    int run(CommandLine root, String... arguments) {
        PrintWriter err = root.getErr();
        int status = root.setExecutionStrategy(this::runParsed).execute(arguments);
        Invocation typed = invocation;
        // What a successful command has printed as its answer is no hint.
        if (typed != null && (leftInErrors || (leftInOutput && status != ExitCode.DONE.status()))) {
            err.println(typed.advice());
            err.flush();
        }
        return status;
    }

    private int runParsed(ParseResult parsed) {
        List<CommandLine> commands = parsed.asCommandLineList();
        // A command that runs another one, as secure does, must not come here again.
        CommandLine root = commands.get(0).setExecutionStrategy(new RunLast());
        boolean help = commands.stream().anyMatch(CommandLine::isUsageHelpRequested);
        Invocation typed =
                help ? new Invocation(root, Invocation.word(program), "", "") : Invocation.of(program, parsed);
        invocation = typed;
        rewrites = help
                || (commands.size() > 1
                        && WITHOUT_ENTRIES.contains(commands.get(1).getCommandName()));
        root.setErr(new Retyping(root.getErr(), typed, help, () -> leftInErrors = true));
        if (commands.stream().noneMatch(command -> command.getParseResult().hasMatchedOption("--json"))) {
            root.setOut(new Retyping(root.getOut(), typed, help, () -> leftInOutput = true));
        }
        try {
            return new RunLast().execute(parsed);
        } catch (ExecutionException e) {
            // Only the failure remains to be printed, and one that found no grid names no entry.
            if (e.getCause() instanceof CommandFailed failed && failed.exitCode() == ExitCode.NOT_RUNNING) {
                rewrites = true;
            }
            throw e;
        }
    }

    /** It holds nothing back, so it finds only a hint that is printed with one call. */
    private final class Retyping extends PrintWriter {

        private final Invocation typed;
        private final boolean help;
        private final Runnable onHintLeft;

        Retyping(PrintWriter target, Invocation typed, boolean help, Runnable onHintLeft) {
            super(target, true);
            this.typed = typed;
            this.help = help;
            this.onHintLeft = onHintLeft;
        }

        @Override
        public void write(String text) {
            int end = rewrites ? endOfOwnWords(text) : 0;
            String rest = text.substring(end);
            if (typed.wouldChange(rest)) {
                onHintLeft.run();
            }
            super.write(typed.retype(text.substring(0, end)) + rest);
        }

        private int endOfOwnWords(String text) {
            Matcher row = QUOTED_ROW.matcher(text);
            return !help && row.find() ? row.start() : text.length();
        }
    }
}
