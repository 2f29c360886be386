package io.throughline.mapstore.shard;

import io.throughline.mapstore.ErrorCode;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * What a failure says about the rows that were sent. By SQLState (PostgreSQL, appendix A): a state that the server sent
 * with an ERROR means that the transaction is aborted; a lost connection means nothing, whatever was said before.
 */
public enum FailureKind {
    /** One row or one table is at fault; nothing was stored, and the others may be sent without it. */
    ROW,
    /** Nothing was stored, and the same batch may succeed later. A trigger can raise these states too, so only a retry can tell. */
    NOT_STORED,
    /** The answer is lost. */
    MAYBE_STORED;

    /**
     * Connection lost: crash or order to shut down, also in the middle of a commit; and what the driver calls an unexpected
     * error, of its own.
     */
    private static final Set<String> ANSWER_LOST = Set.of("57P01", "57P02", "57P05", "40003", "99999");

    /** {@code sql/expiry/wait_for_members.sql} raises it. */
    private static final String NO_EXPIRY_YET = "TL004";

    /** read-only (a standby), transaction rollback, out of resources, lock not available, operator, system error. */
    private static final Set<String> PASSING_CLASSES = Set.of("25", "40", "53", "55", "57", "58");

    /**
     * The server lacks a prepared statement of this connection, or has one already that the connection never made: a pooler has
     * swapped the session. The connection is discarded like a lost one, and the next connect names the pooler.
     */
    private static final Set<String> SESSION_SWAPPED = Set.of("26000", "42P05");

    /**
     * Of a statement, or of several that end with their COMMIT.
     *
     * <p>A server that can't write its WAL says so with an ordinary state (53100, 58030, 42501 on a disk that has become
     * read-only), and crashes: by then the commit record may be on the disk. The driver appends the lost connection to what the
     * server said.
     */
    public static FailureKind of(SQLException failure) {
        for (SQLException each = failure; each != null; each = each.getNextException()) {
            if (answerLost(each.getSQLState())) {
                return leavesSessionIntact(failure) ? NOT_STORED : MAYBE_STORED;
            }
        }
        return PASSING_CLASSES.contains(failure.getSQLState().substring(0, 2)) ? NOT_STORED : ROW;
    }

    /**
     * Classifies the failure of a transaction that was sent together with its COMMIT and a statement behind that.
     *
     * <p>The SQLState doesn't say which statement failed, and the one behind the COMMIT can fail with any state. The only proof that
     * nothing was stored is a transaction that the server still holds open as failed. Writes check their deferred constraints before
     * the COMMIT, so that a row at fault always leaves that proof.
     *
     * @param open whether the server still has the transaction open, as a failed one: then the COMMIT has not run
     */
    public static FailureKind ofWrite(SQLException failure, boolean open) {
        return open ? of(failure) : MAYBE_STORED;
    }

    /**
     * Tells whether a statement on a user's table has failed for good. 55000 is "object not in prerequisite state". It passes if a server
     * has become a standby, and stays if the table lacks a replica identity or a materialized view has no data.
     */
    public static boolean isOfUserTable(SQLException failure, FailureKind kind) {
        return kind == ROW || (kind == NOT_STORED && "55000".equals(failure.getSQLState()));
    }

    /**
     * Tells whether the server has reported an error and then finished the round trip. The state cannot tell that, because a trigger can
     * raise 08006, and extensions report bad input as XX000. If a session ends, the driver appends an error of its own.
     */
    static boolean leavesSessionIntact(SQLException failure) {
        for (SQLException each = failure; each != null; each = each.getNextException()) {
            ServerErrorMessage message = fromServer(each);
            if (message == null
                    || "FATAL".equals(message.getSeverity())
                    || "PANIC".equals(message.getSeverity())
                    || each.getSQLState() == null
                    || (SESSION_SWAPPED.contains(each.getSQLState()) && !isFromFunction(each))) {
                return false;
            }
        }
        return true;
    }

    /** Tells whether a write has given up its wait for a change of the routes. No row is locked then. */
    public static boolean isWaitForSwitch(SQLException failure) {
        ServerErrorMessage message = fromServer(failure);
        return "55P03".equals(failure.getSQLState())
                && message != null
                && String.valueOf(message.getWhere()).contains("hold_partition");
    }

    /** Tells whether the server takes no writes at all. It says so before any trigger runs. */
    public static boolean isOfReadOnlyServer(SQLException failure) {
        return "25006".equals(failure.getSQLState()) && !isFromFunction(failure);
    }

    /** Returns the code for an operation that PostgreSQL keeps refusing. */
    public static ErrorCode codeOfRefusal(SQLException failure) {
        return NO_EXPIRY_YET.equals(failure.getSQLState()) ? ErrorCode.EXPIRY_UNSUPPORTED : ErrorCode.DATABASE_REFUSED;
    }

    /** Returns the advice for an operation that PostgreSQL keeps refusing. The classes 53 and 58 are those of a full or broken disk. */
    public static String wayOutOfRefusal(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        if (state.equals(NO_EXPIRY_YET)) {
            return "Restart those members with that setting, or leave the lifetime out until then.";
        }
        if (state.equals(MissingPartitions.REFUSED) || state.equals(RestoreMarks.COUNTERS_REFUSED)) {
            return "Try again after that.";
        }
        return state.startsWith("53") || state.startsWith("58")
                ? "Check the server's disk, memory and log, and the table's triggers."
                : "Correct the row, the table or the role's rights.";
    }

    private static boolean isFromFunction(SQLException failure) {
        ServerErrorMessage message = fromServer(failure);
        return message != null && message.getWhere() != null;
    }

    private static @Nullable ServerErrorMessage fromServer(SQLException failure) {
        return failure instanceof PSQLException known ? known.getServerErrorMessage() : null;
    }

    private static boolean answerLost(@Nullable String state) {
        return state == null
                || state.startsWith("08")
                || state.startsWith("XX")
                || ANSWER_LOST.contains(state)
                || SESSION_SWAPPED.contains(state);
    }
}
