package io.throughline.mapstore.writer;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.statement.CommittedBatches;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one shard's knowledge of this member fresh, and fences members that left without waiting for a store that needs
 * it; at the end this member itself, where it leaves in order. A thread for each shard, since one shard's trouble must
 * stay its own.
 */
public final class WriterKeeper {

    /** How often a living writer says so. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** A member that starts waits for the first look at who else is there. */
    private static final Duration INTERVAL_AT_START = Duration.ofMillis(200);

    /** Fenced writers are kept for long, for a fence is what keeps a sleeper from registering for the first time. */
    private static final Duration RETENTION = Duration.ofDays(30);

    private static final Duration BETWEEN_PURGES = Duration.ofHours(1);

    /** The list of batches is nearly empty only for some seconds after each vacuum. */
    private static final Duration BETWEEN_SHRINKS = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(WriterKeeper.class);

    private final ShardPool pool;
    private final ShardWriter writer;
    private final BooleanSupplier joined;
    private final BooleanSupplier leftInOrder;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread thread;
    private Deadline nextPurge = Deadline.now();
    private Deadline nextShrink = Deadline.after(BETWEEN_SHRINKS);

    /**
     * @param joined whether the member has joined: before, its list says nothing, and nobody else's shows it
     * @param leftInOrder asked when this ends
     */
    public WriterKeeper(ShardPool pool, ShardWriter writer, BooleanSupplier joined, BooleanSupplier leftInOrder) {
        this.joined = joined;
        this.leftInOrder = leftInOrder;
        this.pool = pool;
        this.writer = writer;
        this.thread = Daemons.unstarted("throughline-" + pool.shard() + "-writer", this::run);
        thread.start();
    }

    private void run() {
        // A writer that is silent for long counts as dead.
        PeriodicTask task = new PeriodicTask("refreshes this writer on " + pool.shard());
        try {
            do {
                task.run(this::refresh);
            } while (!ended.await(pause().toMillis(), TimeUnit.MILLISECONDS));
            if (leftInOrder.getAsBoolean()) {
                leave();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration pause() {
        return writer.unknownWritersJudged() ? INTERVAL : INTERVAL_AT_START;
    }

    private void refresh() {
        try {
            if (joined.getAsBoolean()) {
                ask(this::refresh);
            }
        } catch (SQLException e) {
            log.debug("refreshing this writer on {}: {}", pool.shard(), e.getMessage());
        }
    }

    private void refresh(Connection connection) throws SQLException {
        writer.refresh(connection);
        if (nextPurge.hasPassed()) {
            WriterSql.purge(connection, RETENTION);
            CommittedBatches.purgeThoseOfFencedWriters(connection);
            nextPurge = Deadline.after(BETWEEN_PURGES);
        }
        if (nextShrink.hasPassed()) {
            nextShrink = Deadline.after(BETWEEN_SHRINKS);
            if (CommittedBatches.shrink(connection)) {
                log.info("The table throughline.committed_batch on {} had grown, and has been shrunk.", pool.shard());
            }
        }
    }

    /** Where it fails, members that stay fence this one as any that left, and one that starts watches it for a while. */
    private void leave() {
        try {
            ask(writer::leave);
        } catch (SQLException e) {
            log.info("left {} without having fenced itself there: {}", pool.shard(), e.getMessage());
        }
    }

    @FunctionalInterface
    private interface Question {
        void to(Connection connection) throws SQLException;
    }

    private void ask(Question question) throws SQLException {
        try (ShardConnection connection = pool.connectToWrite()) {
            try {
                question.to(connection.jdbc());
            } catch (SQLException e) {
                connection.rollBack();
                throw e;
            } catch (RuntimeException | Error fault) {
                connection.discard();
                throw fault;
            }
        }
    }

    /** Once this member has nothing left to send. The rest is done in the background. */
    public void end() {
        ended.countDown();
    }

    /** Waits for the rest, but no longer than given: the shard may not answer. */
    public void awaitEnd(Duration patience) {
        try {
            thread.join(Math.max(1, patience.toMillis())); // 0 would be for ever
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
