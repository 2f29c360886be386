package io.throughline.admin.move;

import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Pattern;

/** Decides whether the mover tries again after a failure, and waits until then. Not thread-safe. */
final class Retries {

    /** The state of our own failures that no waiting can mend. */
    static final String LASTING = "P0001";

    static final String DISK_FULL = "53100";

    /** These are the classes for connections, transactions, resources, locks and operators, and a table or column that is gone. */
    private static final Pattern PASSING = Pattern.compile("(08|25|40|53|55|57)...|42P01|42703");

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private final MoveOptions options;
    private long firstFailure;
    private int failures;
    private String lastReason = "";

    Retries(MoveOptions options) {
        this.options = options;
    }

    /** Returns a failure after which the mover begins again. */
    static SQLException passing(String reason) {
        return new SQLException(reason, "40000");
    }

    static boolean isPassing(SQLException failure) {
        String state = failure.getSQLState();
        return state == null || (PASSING.matcher(state).matches() && !state.equals(DISK_FULL));
    }

    static MoveException refusal(SQLException failure) {
        return new MoveException(
                isPassing(failure) ? MoveException.Reason.UNAVAILABLE : MoveException.Reason.REFUSED,
                sentence(String.valueOf(failure.getMessage())),
                failure);
    }

    private static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    void after(SQLException failure) {
        if (!isPassing(failure)) {
            throw refusal(failure);
        }
        after(String.valueOf(failure.getMessage()));
    }

    void after(String reason) {
        if (failures++ == 0) {
            firstFailure = System.nanoTime();
        }
        if (System.nanoTime() - firstFailure >= options.patience().toNanos()) {
            throw new MoveException(
                    MoveException.Reason.UNAVAILABLE,
                    sentence(reason) + " The mover has waited for "
                            + options.patience().toSeconds()
                            + " s. No row is lost. Run the command again when that is corrected.");
        }
        if (!reason.equals(lastReason)) {
            lastReason = reason;
            options.listener().waiting(sentence(reason));
        }
        sleep(Duration.ofMillis(Math.min(LONGEST_PAUSE.toMillis(), 100L * failures)));
    }

    int failures() {
        return failures;
    }

    static void sleep(Duration pause) {
        try {
            Thread.sleep(pause.toMillis());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
        stopIfInterrupted();
    }

    static void stopIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new MoveException(
                    MoveException.Reason.INTERRUPTED, "The mover was stopped. Run the command again to go on.");
        }
    }
}
