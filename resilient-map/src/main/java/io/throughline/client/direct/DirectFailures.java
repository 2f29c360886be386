package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.ReadOnlyException;
import io.throughline.mapstore.statement.InterceptedRows;
import io.throughline.mapstore.statement.LockHolders;
import io.throughline.mapstore.statement.Obstacle;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.TimeLimit;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What is said of one direct operation that failed. For one thread at a time. */
final class DirectFailures {

    /** The first errors may be a deadlock or an administrator's cancel. */
    private static final int MOST_ERRORS = 3;

    private final RowOperation operation;
    private final long timeoutMillis;
    private @Nullable SQLException last;
    private @Nullable SQLException ofRow;
    private boolean metLockWithoutHolder;
    private int duplicates;
    private int errors;

    DirectFailures(RowOperation operation, Duration timeout) {
        this.operation = operation;
        this.timeoutMillis = timeout.toMillis();
    }

    void note(SQLException failure) {
        last = failure;
    }

    /** Notes that PostgreSQL has refused the row. If the shard fails before the next try ends, that refusal remains the reason. */
    void rowWasRefused(SQLException failure) {
        ofRow = failure;
    }

    /** Whether the last failure was that another session has locked the row. */
    boolean metLock() {
        SQLException failure = last;
        return failure != null
                && TableLocks.LOCKED.equals(failure.getSQLState())
                && !FailureKind.isWaitForSwitch(failure);
    }

    /** Whether the last failure was that the shard does not serve a partition. */
    boolean wasNotServed() {
        SQLException failure = last;
        return failure != null && RoutesTable.NOT_SERVED.equals(failure.getSQLState());
    }

    /** True once: a lock was met whose holder wasn't to be found. */
    boolean firstWithoutHolder() {
        boolean first = !metLockWithoutHolder;
        metLockWithoutHolder = true;
        return first;
    }

    /** MERGE fails with a unique violation if another session inserts the same key at that moment. The next try finds that row. */
    boolean isFirstDuplicate() {
        SQLException failure = last;
        return failure != null && "23505".equals(failure.getSQLState()) && ++duplicates == 1;
    }

    /** Counts an error whose SQLState says that it will pass. A trigger can raise any state, so one that stays is a refusal. */
    boolean keepsFailing(SQLException failure) {
        return !metLock() && !FailureKind.isOfReadOnlyServer(failure) && ++errors >= MOST_ERRORS;
    }

    ThroughlineException tooSlow(SQLException failure, boolean mayBeStored) {
        return failed(mayBeStored, ErrorCode.DATABASE_REFUSED, TimeLimit.tooSlow(failure), TimeLimit.MAKE_IT_FASTER);
    }

    ThroughlineException locked(LockHolders holders, Duration waited, boolean mayBeStored) {
        return failed(
                mayBeStored,
                ErrorCode.ROW_LOCKED,
                holders.story() + "; this write has waited for " + waited.toMillis() + " ms",
                holders.wayOut());
    }

    ThroughlineException timedOut(boolean mayBeStored) {
        if (ofRow != null) {
            return refusedByDatabase(ofRow, mayBeStored);
        }
        SQLException failure = last;
        if (failure != null && (wasNotServed() || FailureKind.isWaitForSwitch(failure))) {
            return failed(
                    mayBeStored,
                    mayBeStored ? ErrorCode.WRITE_TIMEOUT : ErrorCode.SHARD_UNAVAILABLE,
                    "a move between shards has kept its partition out of service for " + timeoutMillis
                            + " ms (fallback.direct-timeout)",
                    "Look at './grid shards', and try again when the move has ended.");
        }
        return failed(
                mayBeStored,
                mayBeStored ? ErrorCode.WRITE_TIMEOUT : ErrorCode.SHARD_UNAVAILABLE,
                "the shard did not answer within " + timeoutMillis + " ms (fallback.direct-timeout)"
                        + lastFailureWords(),
                "Try again when the shard has a primary and a quorum.");
    }

    /** What the pool says, and what kept it from connecting. */
    private String lastFailureWords() {
        SQLException failure = last;
        if (failure == null) {
            return "";
        }
        Throwable cause = failure.getCause();
        return "; the last failure: " + failure.getMessage() + (cause == null ? "" : ": " + cause.getMessage());
    }

    ThroughlineException refusedByDatabase(SQLException failure, boolean mayBeStored) {
        return failed(
                mayBeStored,
                FailureKind.codeOfRefusal(failure),
                "PostgreSQL refused it with SQLState " + failure.getSQLState() + ": " + withoutRow(failure),
                FailureKind.wayOutOfRefusal(failure));
    }

    /** The detail of a NOT NULL or CHECK violation lists the whole row, also the columns that a map omits. */
    private static String withoutRow(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return "23502".equals(failure.getSQLState()) || "23514".equals(failure.getSQLState())
                ? message.lines().findFirst().orElse("")
                : message;
    }

    ThroughlineException denied(Denial denial, boolean mayBeStored) {
        return failed(mayBeStored, ErrorCode.ACCESS_DENIED, denial.what(), denial.wayOut());
    }

    ThroughlineException overloaded(String what, boolean mayBeStored) {
        return failed(mayBeStored, ErrorCode.OVERLOADED, what, "Slow down and try again.");
    }

    ThroughlineException readOnly(boolean mayBeStored) {
        return failed(mayBeStored, ErrorCode.SHARD_UNAVAILABLE, ReadOnlyException.WHAT, ReadOnlyException.WAY_OUT);
    }

    ThroughlineException ahead(long millis, boolean mayBeStored) {
        return failed(
                mayBeStored,
                ErrorCode.CLOCK_SKEW,
                "its deadline is " + millis + " ms ahead of the shard's clock, more than attempts.max-clock-skew",
                "Correct the clocks of the client's and the shard's machines.");
    }

    UnknownOutcomeException forgotten() {
        return operation.unknown(
                ErrorCode.ATTEMPT_REPEATED,
                "an earlier try got no answer, and the row has taken more operations since than it remembers",
                "Read the key to see.",
                last);
    }

    ThroughlineException notReplicated(Obstacle obstacle, boolean mayBeStored) {
        return failed(mayBeStored, ErrorCode.NOT_REPLICATED, obstacle.what(), obstacle.wayOut());
    }

    RefusedException leftToMembers() {
        return operation.refused(
                ErrorCode.MAP_INTERCEPTED,
                "the map has an interceptor, which only members can run",
                "Use a member.",
                null);
    }

    UnknownOutcomeException altered() {
        return operation.unknown(ErrorCode.WRITE_ALTERED, InterceptedRows.WHAT, InterceptedRows.WAY_OUT, null);
    }

    UnknownOutcomeException onOneMachine() {
        return operation.unknown(
                ErrorCode.NOT_REPLICATED,
                "it was committed on the primary, and no standby has confirmed it",
                "Put it again when the shard's synchronous replication is back.",
                last);
    }

    private ThroughlineException failed(boolean mayBeStored, ErrorCode code, String what, String wayOut) {
        return mayBeStored
                ? operation.unknown(code, what + "; an earlier try got no answer", wayOut, last)
                : operation.refused(code, what, wayOut, last);
    }
}
