package io.throughline.mapstore.writer;

import io.throughline.mapstore.shard.MissingPartitions;
import io.throughline.mapstore.statement.BatchRights;
import io.throughline.mapstore.statement.CommittedBatches;
import io.throughline.mapstore.statement.Cutoff;
import io.throughline.mapstore.statement.Receipts;
import io.throughline.mapstore.statement.WriterRow;
import io.throughline.mapstore.statement.WriterStamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this member knows of its own row on one shard, under one UUID. Thread-safe, but for {@link #register}, which one
 * thread at a time may call.
 */
final class OwnWriterRow {

    private static final Logger log = LoggerFactory.getLogger(OwnWriterRow.class);

    private final String shard;
    private final UUID self;
    private final Membership membership;
    private final Consumer<String> whenFenced;
    private boolean registered;
    private volatile @Nullable WriterStamp stamp;
    private volatile boolean fenced;
    private volatile boolean left;
    private volatile BatchRights rights = BatchRights.ALL;
    private volatile MissingPartitions missing = MissingPartitions.NONE;
    private volatile long receiptsPurgedUntil;
    private volatile long batchesPurgedUntil;

    /** The shard's time at the origin of {@link System#nanoTime}, in milliseconds. It is too low by the time that an answer takes. */
    private volatile long clockOrigin;

    OwnWriterRow(String shard, UUID self, Membership membership, Consumer<String> whenFenced) {
        this.shard = shard;
        this.self = self;
        this.membership = membership;
        this.whenFenced = whenFenced;
    }

    /** Null before the row is there, and once it is fenced. */
    @Nullable
    WriterStamp unfenced() {
        return fenced ? null : stamp;
    }

    /**
     * Makes the row, the first time.
     *
     * @throws NotAllowedException if the row is fenced
     */
    WriterStamp register(Connection connection) throws SQLException {
        if (fenced) {
            throw markFenced();
        }
        WriterStamp known = stamp;
        if (known != null) {
            return known;
        }
        if (!registered) {
            readRights(connection);
            maintainReceipts(connection);
            // An answer that is lost here leaves the duty to register; doing it twice is the same as once.
            WriterSql.register(connection, self, membership.address());
            registered = true;
        }
        readClock(connection);
        WriterRow row = WriterSql.row(connection, self);
        if (row.fenced()) {
            throw markFenced();
        }
        // Whoever declares partitions missing fences all writers. So from here on, the list can only shrink.
        if (!readMissing(connection).isEmpty()) {
            log.warn("{}: {}.", shard, missing.describe());
        }
        WriterStamp first = new WriterStamp(self, row.epoch());
        stamp = first;
        return first;
    }

    private void readRights(Connection connection) throws SQLException {
        rights = BatchRights.of(connection);
        if (!rights.seesLocks()) {
            log.warn(
                    "This member may not read pg_locks or take advisory locks on {}, so a resilient write that has failed as unknown can undo a later delete."
                            + " Grant SELECT on pg_locks and EXECUTE on pg_lock_status and pg_advisory_xact_lock to its role, and restart it.",
                    shard);
        }
    }

    MissingPartitions missing() {
        return missing;
    }

    MissingPartitions readMissing(Connection connection) throws SQLException {
        MissingPartitions found = MissingPartitions.read(connection);
        missing = found;
        return found;
    }

    BatchRights rights() {
        return rights;
    }

    /** A failover empties the list of those who write receipts, so this must be repeated. */
    void maintainReceipts(Connection connection) throws SQLException {
        receiptsPurgedUntil = Receipts.maintain(connection, self, receiptsPurgedUntil);
    }

    /** Purges this member's entries below a number. */
    void maintainBatches(Connection connection, long forgottenBelow) throws SQLException {
        if (forgottenBelow > Math.max(1, batchesPurgedUntil)) {
            CommittedBatches.purge(connection, self, batchesPurgedUntil, forgottenBelow);
            batchesPurgedUntil = forgottenBelow;
        }
    }

    /** Returns a time that the shard's clock has reached. */
    long shardMillis() {
        return clockOrigin + TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void readClock(Connection connection) throws SQLException {
        long millis = Cutoff.shardMillis(connection);
        clockOrigin = millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Reads the row, if it is there by now, and the shard's clock, which a failover may have changed.
     *
     * @throws NotAllowedException as {@link #found}
     */
    void reread(Connection connection) throws SQLException {
        WriterStamp known = stamp;
        if (known != null) {
            readClock(connection);
            found(WriterSql.row(connection, known.member()));
        }
    }

    /** @throws NotAllowedException if the row is fenced */
    void found(WriterRow row) throws NotAllowedException {
        if (row.fenced()) {
            throw markFenced();
        }
        WriterStamp now = stamp;
        WriterStamp seen = new WriterStamp(self, row.epoch());
        // A failover can undo a change of the routes that was not durable yet.
        if (now != null && (seen.epoch() > now.epoch() || seen.routesVersion() < now.routesVersion())) {
            stamp = seen;
        }
    }

    /** For good. */
    NotAllowedException markFenced() {
        fenced = true;
        if (!left) {
            whenFenced.accept(shard);
        }
        return NotAllowedException.fenced(shard);
    }

    /** Fences the row itself: nobody else has to. */
    void leave(Connection connection) throws SQLException {
        left = true;
        fenced = true;
        WriterStamp known = stamp;
        if (known != null) {
            WriterSql.leave(connection, known.member());
            log.info("left {}, and fenced itself there", shard);
        }
    }
}
