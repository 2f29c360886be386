package io.throughline.cli.terminal;

/** How a command of {@code ./grid} ended. Scripts depend on the numbers: they are added to, never changed. */
public enum ExitCode {
    DONE(0, "The command succeeded."),
    NO(1, "The answer is no: the key does not exist, the grid is not ready, a check failed, or you declined a prompt."),
    USAGE(2, "The command line is invalid."),
    NOT_RUNNING(3, "The folder has no grid, the grid is not running, or no member can be reached."),
    REFUSED(
            4,
            "A write, a login or a right was refused, or a read got no answer. Nothing was stored, and nothing will be."),
    UNKNOWN(5, "A write's outcome is unknown. It may have been stored, or may be stored later."),
    FAILED(6, "A part of the grid did not start, or something else failed, such as a file, a port or a disk."),
    BAD_INPUT(7, "The input file is malformed, or has an entry that the grid refuses. The message names the line."),
    BUSY(8, "Another ./grid process has locked this folder, or is moving partitions."),
    RATE_MISSED(9, "With 'load --require-rate', the grid did not hold the rate, or an operation failed."),
    DEFECT(70, "./grid hit a bug or ran out of memory."),
    INTERRUPTED(130, "Ctrl-C ended the command. An import or export says how to resume."),
    READER_GONE(141, "The program that was reading an export exited early, as head does.");

    private final int status;
    private final String meaning;

    ExitCode(int status, String meaning) {
        this.status = status;
        this.meaning = meaning;
    }

    /** What the shell sees. */
    public int status() {
        return status;
    }

    public String meaning() {
        return meaning;
    }
}
