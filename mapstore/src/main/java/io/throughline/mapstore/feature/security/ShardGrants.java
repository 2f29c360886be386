package io.throughline.mapstore.feature.security;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.grants.GrantsQuery;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.store.ShardAccess;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one shard's grants by reading them every second, because PostgreSQL has no trigger for changes of roles. While the shard does
 * not answer, its last answer stays in force, so a failover takes nobody's rights. Thread-safe.
 */
final class ShardGrants implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(ShardGrants.class);

    private static final long EVERY_MILLIS = 1_000;

    /** Logins ask for an early reading. This pause, or ten times a reading's duration, keeps them from occupying the shard. */
    private static final long LEAST_PAUSE_MILLIS = 100;

    private static final Duration SILENT_AFTER = Duration.ofSeconds(3);

    private final ShardAccess shard;
    private final Supplier<GridConfig> grid;
    private final Runnable whenChanged;
    private final Thread thread;
    private final Semaphore asked = new Semaphore(0);
    private final AtomicReference<CompletableFuture<Boolean>> next = new AtomicReference<>(new CompletableFuture<>());
    private volatile Map<String, Grants> users = Map.of();
    private volatile long readNanos = System.nanoTime();
    private volatile boolean failing;
    private volatile boolean known;
    private volatile boolean closed;

    ShardGrants(ShardAccess shard, Supplier<GridConfig> grid, Runnable whenChanged) {
        this.shard = shard;
        this.thread = Daemons.unstarted("throughline-" + shard.config().name() + "-grants", this::follow);
        this.grid = grid;
        this.whenChanged = whenChanged;
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void follow() {
        PeriodicTask task = new PeriodicTask("reads the grants of " + name(), () -> closed);
        try {
            while (!closed) {
                asked.drainPermits();
                CompletableFuture<Boolean> waiting = next.getAndSet(new CompletableFuture<>());
                long began = System.nanoTime();
                task.run(this::read);
                long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
                waiting.complete(true);
                long pause = Math.min(EVERY_MILLIS, Math.max(LEAST_PAUSE_MILLIS, 10 * took));
                Thread.sleep(pause);
                asked.tryAcquire(EVERY_MILLIS - pause, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Objects.requireNonNull(next.get()).complete(false);
        }
    }

    private void read() {
        try {
            Map<String, Grants> found = query();
            // The last failure may have come while a change was being applied.
            if (failing || !known || !found.equals(users)) {
                users = found;
                known = true;
                whenChanged.run();
            }
            readNanos = System.nanoTime();
            failing = false;
        } catch (SQLException | RuntimeException | OutOfMemoryError e) {
            if (!failing && !closed) {
                log.warn(
                        "The grants of {} cannot be read, so users keep the rights that they last had there: {}",
                        name(),
                        e.toString());
            }
            failing = true;
        }
    }

    private Map<String, Grants> query() throws SQLException {
        try (ShardConnection connection = shard.pool().connect()) {
            try {
                return GrantsQuery.run(connection.jdbc(), grid.get(), name());
            } catch (SQLException e) {
                connection.endFailedRead(e);
                throw e;
            }
        }
    }

    /** The result completes after a reading that begins after this call, or at once if the shard does not answer. */
    CompletableFuture<Boolean> readSoon() {
        CompletableFuture<Boolean> reading = Objects.requireNonNull(next.get());
        asked.release();
        return answers() ? reading : CompletableFuture.completedFuture(false);
    }

    boolean answers() {
        return !failing && age().compareTo(SILENT_AFTER) < 0;
    }

    /** Tells whether any reading has succeeded. */
    boolean isKnown() {
        return known;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - readNanos);
    }

    Map<String, Grants> users() {
        return users;
    }

    String name() {
        return shard.config().name();
    }

    HostAndPort primary() {
        return shard.primary().host();
    }
}
