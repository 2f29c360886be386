package io.throughline.mapstore.batch;

import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.config.OnDegraded;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.BatchReply;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.WriteStatement;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.NotAllowedException;
import io.throughline.mapstore.writer.ShardWriter;
import io.throughline.mapstore.writer.WriterStamp;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits a batch, and sends it again until it is committed, refused, or nobody waits for it any more. Sending again is
 * safe because a batch is idempotent: it says what its rows are, not how they change; and because nothing of an earlier
 * try is still running ({@link ShardWriter}).
 */
final class BatchWriter implements LaneWork<PendingWrite> {

    private static final Logger log = LoggerFactory.getLogger(BatchWriter.class);

    /** About a second. Nobody else of the shard is written meanwhile. */
    private static final int TRIES_AT_LOCKS_ELSEWHERE = 5;

    private final ShardPool pool;
    private final ShardWriter writer;
    private final MigrationRetries migrationRetries;
    private final ShardMetrics metrics;
    private final OnDegraded onDegraded;
    private final Duration maxClockSkew;
    private final LockedWrites locked;
    private final BatchSpans spans;
    private final ActiveConnection active = new ActiveConnection();
    private int locksElsewhere;
    private boolean looksForNeedy;

    BatchWriter(
            ShardPool pool,
            ShardWriter writer,
            MigrationRetries migrationRetries,
            ShardMetrics metrics,
            OnDegraded onDegraded,
            Duration maxClockSkew,
            LockedWrites locked) {
        this.pool = pool;
        this.writer = writer;
        this.migrationRetries = migrationRetries;
        this.metrics = metrics;
        this.onDegraded = onDegraded;
        this.maxClockSkew = maxClockSkew;
        this.locked = locked;
        this.spans = new BatchSpans(pool.shard());
    }

    /**
     * Gives back what has to wait as its partition is on its way: it must not keep the others waiting. And what has not been
     * stored when a write has ended whose answer waits for the lane's thread: that has to return first.
     */
    @Override
    public List<PendingWrite> apply(List<PendingWrite> batch) {
        Backoff backoff = new Backoff();
        List<PendingWrite> rows = wanted(batch);
        while (!rows.isEmpty()) {
            List<PendingWrite> mine = mine(rows);
            SendResult result = mine.isEmpty() ? SendResult.ENDED : send(mine);
            if (result == SendResult.ENDED) {
                return wanted(rows);
            }
            if (result == SendResult.FAILED && !anAnswerWaits(rows)) {
                backoff.pause();
            }
            List<PendingWrite> left = wanted(rows);
            if (anAnswerWaits(rows)) {
                return left;
            }
            rows = left;
        }
        return List.of();
    }

    private static boolean anAnswerWaits(List<PendingWrite> rows) {
        return rows.stream().anyMatch(PendingWrite::waitsForItsLane);
    }

    private static List<PendingWrite> wanted(List<PendingWrite> rows) {
        return rows.stream().filter(row -> row.wanted() && !row.isAside()).toList();
    }

    /** What may be sent now. What is not this member's any more fails; what is being handed over has to wait. */
    private List<PendingWrite> mine(List<PendingWrite> rows) {
        return rows.stream()
                .filter(row -> switch (writer.ownershipOf(row.operation().partition())) {
                    case MINE -> true;
                    case MIGRATING -> false;
                    case NOT_MINE -> {
                        row.fail(BatchFailures.moved(row));
                        yield false;
                    }
                })
                .toList();
    }

    private SendResult send(List<PendingWrite> rows) {
        try (ShardConnection connection = pool.connect()) {
            return commit(connection, rows);
        } catch (SQLException notConnected) {
            rows.forEach(row -> row.notStored(notConnected));
            metrics.retried();
            return SendResult.FAILED;
        }
    }

    private SendResult commit(ShardConnection connection, List<PendingWrite> gathered) {
        List<PendingWrite> rows = gathered;
        active.begin(connection);
        try {
            WriterStamp stamp = writer.authorize(connection.jdbc());
            // Looked at again: what became ours meanwhile has duties that were not yet done.
            rows = mine(gathered).stream()
                    .filter(row -> writer.mayWriteNow(row.partition()))
                    .filter(PendingWrite::beginSend)
                    .toList();
            if (rows.isEmpty()) {
                return SendResult.FAILED;
            }
            SendResult result = execute(connection, rows, stamp);
            return result == SendResult.ENDED && rows.size() < gathered.size() ? SendResult.FAILED : result;
        } catch (NotAllowedException notAllowed) {
            return notAllowed(rows, notAllowed);
        } catch (SQLException failure) {
            return failed(connection, rows, failure);
        } catch (RuntimeException | Error fault) {
            return failed(connection, rows, BatchFailures.unforeseen(fault));
        } finally {
            active.end();
        }
    }

    private SendResult execute(ShardConnection connection, List<PendingWrite> rows, WriterStamp stamp)
            throws SQLException {
        long begin = System.nanoTime();
        WriteStatement statement = WriteStatement.of(
                rows.stream().map(PendingWrite::row).toList(), onDegraded == OnDegraded.REFUSE, maxClockSkew);
        BatchReply reply;
        try {
            reply = statement.execute(connection.jdbc(), stamp);
        } catch (SQLException failure) {
            if (RowLocks.isLocked(failure) && connection.kindOf(failure) == FailureKind.NOT_STORED) {
                return setAside(connection, rows, stamp, failure);
            }
            throw failure;
        }
        return replied(rows, stamp, reply, System.nanoTime() - begin);
    }

    /** Somebody else has locked a row, or its table, for longer than a batch waits. */
    private SendResult setAside(
            ShardConnection connection, List<PendingWrite> rows, WriterStamp stamp, SQLException failure)
            throws SQLException {
        metrics.retried();
        connection.rollBack();
        rows.forEach(row -> row.notStored(failure));
        List<PendingWrite> heldUp = RowLocks.heldUp(connection, stamp, rows);
        heldUp.forEach(locked::add);
        if (!heldUp.isEmpty()) {
            return SendResult.SOME_LOCKED;
        }
        if ((!looksForNeedy && ++locksElsewhere < TRIES_AT_LOCKS_ELSEWHERE)
                || TableLocks.holdUp(connection.jdbc(), stamp.member())) {
            return SendResult.FAILED;
        }
        active.end();
        connection.close();
        refuseNeedy(rows, failure);
        return SendResult.ENDED;
    }

    /** One row needs a lock that is on none of them, as its table's trigger or foreign key may: the others are not to wait for it. */
    private void refuseNeedy(List<PendingWrite> rows, SQLException failure) {
        if (looksForNeedy) {
            isolate(rows, failure);
            return;
        }
        log.warn("writes to {} wait for a lock that is on none of their rows: {}", pool.shard(), failure.getMessage());
        looksForNeedy = true;
        try {
            isolate(rows, failure);
        } finally {
            looksForNeedy = false;
            locksElsewhere = 0;
        }
    }

    @Override
    public void cutOff() {
        active.cutOff();
    }

    private SendResult replied(List<PendingWrite> rows, WriterStamp stamp, BatchReply reply, long nanos)
            throws NotAllowedException {
        if (reply.applied()) {
            locksElsewhere = 0;
            metrics.committed(rows.size(), nanos);
            spans.committed(rows, nanos);
            acknowledge(rows, reply);
            return SendResult.ENDED;
        }
        if (!reply.writer().fenced() && reply.writer().epoch() == stamp.epoch()) {
            rows.forEach(row -> row.fail(BatchFailures.notReplicated(row)));
            return SendResult.ENDED;
        }
        writer.found(reply.writer());
        rows.forEach(row -> row.notStored(BatchFailures.epochRaised()));
        metrics.retried();
        return SendResult.EPOCH_RAISED;
    }

    private void acknowledge(List<PendingWrite> rows, BatchReply reply) {
        if (reply.onQuorum()) {
            rows.forEach(row -> complete(row, reply));
            return;
        }
        metrics.degraded();
        switch (onDegraded) {
            case REFUSE -> rows.forEach(row -> row.fail(BatchFailures.onOneMachine(row)));
            case WARN -> {
                log.warn("{} row(s) acknowledged that are on the primary of {} only", rows.size(), pool.shard());
                rows.forEach(row -> complete(row, reply));
            }
        }
    }

    /**
     * An attempt that its row had taken before has succeeded as well, but not here: others may have written since, and what
     * this member would keep in memory could be older than the row.
     */
    private void complete(PendingWrite row, BatchReply reply) {
        AttemptOutcome outcome = reply.outcomeOf(row.row());
        if (outcome == AttemptOutcome.APPLIED) {
            migrationRetries.stored(row.operation().partition());
            row.succeed();
        } else {
            row.fail(BatchFailures.notTaken(row, outcome));
        }
    }

    private SendResult notAllowed(List<PendingWrite> rows, NotAllowedException reason) {
        if (reason.forGood()) {
            rows.forEach(row -> row.fail(BatchFailures.notAllowed(row, reason)));
            return SendResult.ENDED;
        }
        rows.forEach(row -> row.notStored(reason));
        return SendResult.FAILED;
    }

    private SendResult failed(ShardConnection connection, List<PendingWrite> rows, SQLException failure) {
        metrics.retried();
        switch (connection.kindOf(failure)) {
            case ROW -> {
                connection.rollBack();
                active.end();
                connection.close();
                isolate(rows, failure);
                return SendResult.ENDED;
            }
            case NOT_STORED -> {
                connection.rollBack();
                rows.forEach(row -> row.notStored(failure));
            }
            case MAYBE_STORED -> {
                writer.answerLost(connection.backendPid());
                connection.discard();
                rows.forEach(row -> inDoubt(row, failure));
            }
        }
        return SendResult.FAILED;
    }

    /**
     * An attempt is not sent again: by then its row may have taken it, and forgotten it for newer ones, and would take it a second
     * time (docs/model.md). Its client goes to the shard, where that is asked.
     */
    private static void inDoubt(PendingWrite row, SQLException failure) {
        if (row.row().attempt() == null) {
            row.maybeStored(failure);
        } else {
            row.fail(BatchFailures.answerLost(row, failure));
        }
    }

    /** One row is at fault: halves are tried until it stands alone. */
    private void isolate(List<PendingWrite> rows, SQLException failure) {
        if (rows.size() == 1) {
            rows.get(0).fail(BatchFailures.refusedByDatabase(rows.get(0), failure));
            return;
        }
        apply(rows.subList(0, rows.size() / 2));
        apply(rows.subList(rows.size() / 2, rows.size()));
    }
}
