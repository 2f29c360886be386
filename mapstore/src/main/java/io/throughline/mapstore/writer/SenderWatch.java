package io.throughline.mapstore.writer;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.writer.WaitingSender.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the sessions on one shard whose sender has stalled while others wait for its locks. A sender is a member, a resilient client, the
 * mover or a command. Thread-safe.
 *
 * <p><b>Why PostgreSQL cannot do it.</b> It runs each message of a round trip as it arrives, so a transaction holds locks while it waits
 * for the rest. In postgres.c, the first message turns {@code idle_in_transaction_session_timeout} off until the next Sync, and
 * {@code statement_timeout} is held off while a message is read. {@code transaction_timeout} needs PostgreSQL 17, and would also end
 * slow transactions that harm nobody. The kernel of a frozen process still answers TCP's probes.
 *
 * <p><b>Why it is safe.</b> For the sender, an ended session is a lost answer, which it never takes for a durable commit. A commit that
 * waits for its standbys does not wait for its sender, and so is not listed.
 *
 * <p>The watch has its own thread, because {@link WriterKeeper}'s may be the one that waits for the lock.
 */
public final class SenderWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SenderWatch.class);

    private static final List<String> FUNCTIONS =
            List.of("throughline.waiting_senders", "throughline.waiting_senders_as_owner");

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);

    private final ShardPool pool;
    private final Stalls stalls = new Stalls();
    private final CountDownLatch closed = new CountDownLatch(1);
    private Deadline nextWarning = Deadline.now();

    public SenderWatch(ShardPool pool) {
        this.pool = pool;
    }

    public void start() {
        Daemons.start("throughline-" + pool.shard() + "-senders", this::run);
    }

    private void run() {
        PeriodicTask task =
                new PeriodicTask("looks for stalled senders on " + pool.shard(), () -> closed.getCount() == 0);
        AtomicReference<Duration> pause = new AtomicReference<>(stalls.untilNextLook(System.nanoTime()));
        try {
            while (!closed.await(pause.getAndSet(AFTER_FAILURE).toNanos(), TimeUnit.NANOSECONDS)) {
                task.run(() -> pause.set(look() ? stalls.untilNextLook(System.nanoTime()) : AFTER_FAILURE));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the shard has answered. */
    private boolean look() {
        try (ShardConnection connection = pool.connect()) {
            List<WaitingSender> senders = listAndEnd(connection.jdbc());
            stalls.saw(senders, System.nanoTime());
            report(senders);
            return true;
        } catch (SQLException e) {
            if ("42501".equals(e.getSQLState())) {
                warn("This member may not look for stalled senders: " + e.getMessage());
            } else {
                log.debug("Looking for stalled senders on {} failed: {}", pool.shard(), e.getMessage());
            }
        }
        return false;
    }

    private List<WaitingSender> listAndEnd(Connection connection) throws SQLException {
        long now = System.nanoTime();
        List<WaitingSender> senders = new ArrayList<>();
        for (String function : FUNCTIONS) {
            String sql = "SELECT * FROM " + function + "(?::text[], ?::text[])";
            senders.addAll(Queries.prepared(connection, sql, stalls.overdue(now), stalls.abandoned(now))
                    .list(WaitingSender::of));
        }
        return senders;
    }

    private void report(List<WaitingSender> senders) {
        Set<String> ended = having(Outcome.ENDED, senders);
        ended.forEach(session -> log.warn(
                "Ended {} on {}, because its sender has stalled inside a transaction.", session, pool.shard()));
        // One role may be denied a session that the other has ended, or whose waiter has left between the two calls.
        Set<String> waiting = having(Outcome.WAITING, senders);
        for (String session : having(Outcome.DENIED, senders)) {
            if (!ended.contains(session) && !waiting.contains(session)) {
                warn("The sender of " + session + " has stalled, and this member may not end that session."
                        + " See docs/operations/postgresql.md#stalled-senders.");
            }
        }
    }

    private static Set<String> having(Outcome outcome, List<WaitingSender> senders) {
        return senders.stream()
                .filter(sender -> sender.outcome() == outcome)
                .map(WaitingSender::description)
                .collect(Collectors.toSet());
    }

    private void warn(String message) {
        if (nextWarning.hasPassed()) {
            nextWarning = Deadline.after(BETWEEN_WARNINGS);
            log.warn("{}: {}", pool.shard(), message);
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
