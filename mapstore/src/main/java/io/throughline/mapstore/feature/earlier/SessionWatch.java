package io.throughline.mapstore.feature.earlier;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.shard.EarlierSessions;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.MemberShard;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for earlier clients on one shard, regularly and on demand. It uses one connection at a time. Thread-safe. */
final class SessionWatch implements MemberShard.Task {

    static final String WAY_OUT = "Stop or upgrade any such client, and wait " + Sightings.EVICTIONS_LAST.toMinutes()
            + " minutes. Until then, use delete (CHANGELOG.md#earlier-clients-and-plain-maps).";

    private static final Logger log = LoggerFactory.getLogger(SessionWatch.class);
    private static final long EVERY_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 200;

    private final ShardPool pool;
    private final Thread thread;
    private final Sightings sightings = new Sightings();
    private final ReentrantLock turn = new ReentrantLock(true);

    /** When the last successful look began. The lock guards it. */
    private long lookedNanos = System.nanoTime();

    private volatile boolean closed;

    SessionWatch(ShardPool pool) {
        this.pool = pool;
        this.thread = Daemons.unstarted("throughline-" + pool.shard() + "-earlier-clients", this::run);
    }

    @Nullable
    String suspicion() {
        return sightings.suspicion(pool.shard(), System.nanoTime());
    }

    /** Returns after a look that began during this call. Callers that wait together share one. */
    void lookWithin(Duration patience) throws SQLException {
        long asked = System.nanoTime();
        try {
            if (!turn.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new SQLTimeoutException("an earlier query is still waiting");
            }
            try {
                while (lookedNanos - asked <= 0) {
                    lookOrPause(asked + patience.toNanos());
                }
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("the member is stopping", e);
        }
    }

    private void lookOrPause(long deadlineNanos) throws SQLException, InterruptedException {
        try (ShardConnection connection = pool.connect()) {
            long begun = System.nanoTime();
            sightings.saw(EarlierSessions.on(connection.jdbc()), System.nanoTime());
            lookedNanos = begun;
        } catch (SQLException e) {
            if (closed || System.nanoTime() - deadlineNanos >= 0) {
                throw e;
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    @Override
    public void start() {
        thread.start();
    }

    private void run() {
        String logged = null;
        while (!closed) {
            try {
                lookWithin(Duration.ZERO);
            } catch (SQLException | RuntimeException e) {
                log.debug("{} did not list its sessions", pool.shard(), e);
            }
            String suspicion = suspicion();
            if (suspicion != null && !suspicion.equals(logged)) {
                log.warn(
                        "Plain maps refuse the evict of every client, because it may come from a resilient client of release 0.2.0 or earlier. {} {}",
                        suspicion,
                        WAY_OUT);
            }
            logged = suspicion;
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(EVERY_MILLIS));
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
