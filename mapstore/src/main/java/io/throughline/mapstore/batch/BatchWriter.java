package io.throughline.mapstore.batch;

import static java.util.stream.Collectors.groupingBy;

import io.throughline.mapstore.attempt.AttemptOutcome;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.BatchReply;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.Guard;
import io.throughline.mapstore.statement.Obstacle;
import io.throughline.mapstore.statement.QuickGuard;
import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.WriteStatement;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Trait;
import io.throughline.mapstore.writer.MigrationRetries;
import io.throughline.mapstore.writer.NotAllowedException;
import io.throughline.mapstore.writer.ShardWriter;
import io.throughline.mapstore.writer.WriterStamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final CommitGuard guard;
    private final QuickGuard quickGuard;
    private final Duration maxClockSkew;
    private final LockedWrites locked;
    private final BatchSpans spans;
    private final ActiveConnection active = new ActiveConnection();
    private int locksElsewhere;
    private boolean isolatingBlockedRow;

    BatchWriter(
            ShardPool pool,
            ShardWriter writer,
            MigrationRetries migrationRetries,
            ShardMetrics metrics,
            CommitGuard guard,
            Duration maxClockSkew,
            LockedWrites locked) {
        this.pool = pool;
        this.writer = writer;
        this.migrationRetries = migrationRetries;
        this.metrics = metrics;
        this.guard = guard;
        this.quickGuard = new QuickGuard(guard);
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
                .filter(row -> switch (writer.ownershipOf(row.partition())) {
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
        try (ShardConnection connection = pool.connectToWrite()) {
            return commit(connection, rows);
        } catch (SQLException notConnected) {
            rows.forEach(row -> BatchFailures.notConnected(row, notConnected));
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
            return failed(connection, rows, failure, FailureKind.of(failure));
        } catch (RuntimeException | Error fault) {
            return failed(connection, rows, BatchFailures.unforeseen(fault), FailureKind.MAYBE_STORED);
        } finally {
            active.end();
        }
    }

    private SendResult execute(ShardConnection connection, List<PendingWrite> rows, WriterStamp stamp)
            throws SQLException {
        long begin = System.nanoTime();
        BatchReply reply;
        try {
            reply = writeOrSingleOut(
                    connection, rows.stream().map(PendingWrite::row).toList(), stamp);
        } catch (SQLException failure) {
            if (connection.kindOf(failure) == FailureKind.MAYBE_STORED) {
                return failed(connection, rows, failure, FailureKind.MAYBE_STORED);
            }
            if (RowLocks.isLocked(failure)) {
                return setAside(connection, rows, stamp, failure);
            }
            throw failure;
        }
        if (reply.obstacle() == Obstacle.UNLOGGED
                && !reply.applied()
                && byTable(rows).size() > 1) {
            // One unlogged table must not stop the writes to other maps.
            active.end();
            connection.close();
            rows.forEach(row -> row.notStored(new SQLException(reply.obstacle().what())));
            byTable(rows).forEach(this::apply);
            return SendResult.ENDED;
        }
        return replied(rows, stamp, reply, System.nanoTime() - begin);
    }

    /** Violations are routine in a user's table, so they must not cost the search by halves that finds a bad row in ours. */
    private BatchReply writeOrSingleOut(ShardConnection connection, List<RowWrite> rows, WriterStamp stamp)
            throws SQLException {
        try {
            return write(connection.jdbc(), rows, stamp);
        } catch (SQLException failure) {
            if (!FailureKind.isOfUserTable(failure, connection.kindOf(failure))
                    || rows.stream().noneMatch(row -> row.table().has(Trait.CONSTRAINTS))) {
                throw failure;
            }
            metrics.retried();
            return WriteStatement.afterRefusal(rows, guard, maxClockSkew).execute(connection.jdbc(), stamp);
        }
    }

    private BatchReply write(Connection connection, List<RowWrite> rows, WriterStamp stamp) throws SQLException {
        Map<String, Table> tables = new HashMap<>();
        rows.forEach(row -> tables.putIfAbsent(row.table().name(), row.table()));
        Guard chosen = quickGuard.choose(connection, tables.values());
        BatchReply reply = WriteStatement.of(rows, chosen, maxClockSkew).execute(connection, stamp);
        if (reply.applied() || chosen instanceof CommitGuard) {
            return reply;
        }
        quickGuard.forget();
        return WriteStatement.of(rows, guard, maxClockSkew).execute(connection, stamp);
    }

    private static Collection<List<PendingWrite>> byTable(List<PendingWrite> rows) {
        return rows.stream()
                .collect(groupingBy(row -> row.row().table().name()))
                .values();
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
        if ((!isolatingBlockedRow && ++locksElsewhere < TRIES_AT_LOCKS_ELSEWHERE)
                || TableLocks.holdUp(connection.jdbc(), stamp.member())) {
            return SendResult.FAILED;
        }
        active.end();
        connection.close();
        isolateBlockedRow(rows, failure);
        return SendResult.ENDED;
    }

    /** Finds the row that waits for a lock outside the batch, for example through a trigger or foreign key, so that the others go on. */
    private void isolateBlockedRow(List<PendingWrite> rows, SQLException failure) {
        if (isolatingBlockedRow) {
            isolate(rows, failure);
            return;
        }
        log.warn("writes to {} wait for a lock that is on none of their rows: {}", pool.shard(), failure.getMessage());
        isolatingBlockedRow = true;
        try {
            isolate(rows, failure);
        } finally {
            isolatingBlockedRow = false;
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
            rows.forEach(row -> row.fail(BatchFailures.notReplicated(row, reply.obstacle())));
            return SendResult.ENDED;
        }
        writer.found(reply.writer());
        rows.forEach(row -> row.notStored(BatchFailures.epochRaised()));
        metrics.retried();
        return SendResult.EPOCH_RAISED;
    }

    private void acknowledge(List<PendingWrite> rows, BatchReply reply) {
        if (!reply.expired().isEmpty()) {
            metrics.expired(reply.expired().size());
            rows.forEach(row -> row.foundExpired(reply.expired().get(row.address())));
        }
        if (reply.durable()) {
            rows.forEach(row -> complete(row, reply));
            return;
        }
        metrics.degraded();
        if (guard.enforced()) {
            rows.forEach(row -> row.fail(BatchFailures.onOneMachine(row)));
        } else {
            log.warn("{} row(s) acknowledged that are on the primary of {} only", rows.size(), pool.shard());
            rows.forEach(row -> complete(row, reply));
        }
    }

    /**
     * An attempt that its row had taken before has succeeded as well, but not here: others may have written since, and what
     * this member would keep in memory could be older than the row.
     */
    private void complete(PendingWrite row, BatchReply reply) {
        AttemptOutcome outcome = reply.outcomeOf(row.row());
        SQLException refusal = reply.userRows().refusalOf(row.address());
        if (reply.changed().contains(row.address())) {
            row.fail(BatchFailures.changed(row));
        } else if (refusal != null) {
            row.fail(BatchFailures.refusedByDatabase(row, refusal));
        } else if (reply.altered().contains(row.address())) {
            row.fail(BatchFailures.altered(row));
        } else if (outcome == AttemptOutcome.APPLIED) {
            migrationRetries.stored(row.partition());
            row.storedAs(reply.userRows().documentOf(row.address()));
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

    private SendResult failed(
            ShardConnection connection, List<PendingWrite> rows, SQLException failure, FailureKind kind) {
        metrics.retried();
        switch (kind) {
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
     * time (docs/internals/model.md). Its client goes to the shard, where that is asked.
     */
    private static void inDoubt(PendingWrite row, SQLException failure) {
        if (row.row().mayBeSentTwice()) {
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
