package io.throughline.cli.terminal;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Ends a command with an exit code and a message for the user: what happened, and the way out. */
public final class CommandFailed extends RuntimeException {

    private final ExitCode exitCode;

    public CommandFailed(ExitCode exitCode, String message) {
        this(exitCode, message, null);
    }

    public CommandFailed(ExitCode exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /**
     * Reports an error of the command itself.
     *
     * @param wayOn sentences that say what was done and how to go on, each after a space; may be empty
     */
    public static CommandFailed defect(Throwable cause, String wayOn) {
        String what = cause instanceof OutOfMemoryError
                ? "The command ran out of memory (" + cause.getMessage() + ") with a heap of "
                        + (Runtime.getRuntime().maxMemory() >> 20)
                        + " MiB. Give it a larger one, such as with _JAVA_OPTIONS=-Xmx4g."
                : "This should not have happened: " + Sentence.of(cause.toString())
                        + " GRID_DEBUG=1 shows where it comes from.";
        return new CommandFailed(ExitCode.DEFECT, what + wayOn, cause);
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public String text() {
        String message = getMessage();
        return message == null ? exitCode.meaning() : message;
    }

    /** Says what went wrong, and gives the status to end with. */
    public int report(CommandLine command) {
        if (exitCode != ExitCode.READER_GONE) {
            command.getErr().println(command.getColorScheme().errorText("grid: " + text()));
        }
        if (System.getenv("GRID_DEBUG") != null) {
            printStackTrace(command.getErr());
        }
        return exitCode.status();
    }
}
