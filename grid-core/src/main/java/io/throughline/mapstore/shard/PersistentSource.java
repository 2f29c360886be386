package io.throughline.mapstore.shard;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps trying while a shard has no primary, for the one thread on which a pool opens its connections.
 *
 * <p>HikariCP doubles its pause after each failure up to five seconds, and has no setting for that ({@code HikariPool.PoolEntryCreator}).
 * Those seconds would be added to every longer failover, so the pool does not see these failures. It does see a refused login, for
 * which a growing pause is right.
 */
final class PersistentSource implements ConnectionSource {

    private static final Logger log = LoggerFactory.getLogger(PersistentSource.class);
    private static final long BETWEEN_WARNINGS_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final DataSource primary;
    private volatile @Nullable SQLException failure;
    private @Nullable Thread connecting;
    private boolean closed;

    PersistentSource(DataSource primary) {
        this.primary = primary;
    }

    @Override
    public Connection getConnection() throws SQLException {
        begin();
        try {
            return connect();
        } finally {
            end();
        }
    }

    private Connection connect() throws SQLException {
        Backoff backoff = new Backoff();
        long warned = System.nanoTime();
        while (true) {
            try {
                return primary.getConnection();
            } catch (SQLException e) {
                if (!NoPrimary.isUnreachable(e) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                failure = e;
                if (System.nanoTime() - warned > BETWEEN_WARNINGS_NANOS) {
                    log.warn("No connection could be opened for a minute: {}", e.getMessage());
                    warned = System.nanoTime();
                }
                backoff.pause();
            }
        }
    }

    private synchronized void begin() throws SQLException {
        if (closed) {
            throw new SQLException("the pool is closed", "08003");
        }
        connecting = Thread.currentThread();
    }

    private synchronized void end() {
        connecting = null;
        failure = null;
    }

    /** Why the last try failed, while this is still trying; otherwise null. */
    @Nullable
    SQLException failure() {
        return failure;
    }

    /** Ends the trying, so that the pool can close without waiting for a host. */
    synchronized void close() {
        closed = true;
        if (connecting != null) {
            connecting.interrupt();
        }
    }
}
