package io.throughline.mapstore.shard;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.metrics.micrometer.MicrometerMetricsTrackerFactory;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Connections to the primary of one shard. Opens them in the background; thread-safe. */
public final class ShardPool implements AutoCloseable {

    /**
     * What waits for a lock keeps its lane waiting, and may hold others. This bounds that wait alone and aborts the statement, so that nothing
     * is written: PostgreSQL arms it in {@code ProcSleep} and reports it before the next statement at the latest, the COMMIT too. A
     * statement_timeout or a cancel may meet the commit's wait for the standbys instead, which then ends as a success with a warning
     * ({@code SyncRepWaitForLSN}).
     */
    public static final Duration LOCK_WAIT = Duration.ofMillis(100);

    private static final String SHORT_LOCK_WAIT = "SET lock_timeout = " + LOCK_WAIT.toMillis();

    private final String shard;
    private final DataSource primary;
    private final PersistentSource source;
    private final HikariDataSource pool;
    private final ReadOnlyWatch readOnly;
    private final FullDisk fullDisk = new FullDisk();

    /**
     * @param primary opens connections to whichever host is primary
     * @param idle connections that it keeps while there is nothing to do
     * @param size connections at most
     * @param patience how long {@link #connect} waits for one
     */
    public ShardPool(String shard, DataSource primary, int idle, int size, Duration patience, MeterRegistry meters) {
        this(shard, primary, idle, size, patience, meters, "");
    }

    /** @param session SQL that each new connection runs */
    public ShardPool(
            String shard,
            DataSource primary,
            int idle,
            int size,
            Duration patience,
            MeterRegistry meters,
            String session) {
        this.shard = shard;
        this.primary = primary;
        this.source = new PersistentSource(primary);
        this.readOnly = new ReadOnlyWatch(primary);
        HikariConfig config = new HikariConfig();
        config.setPoolName(freeName(shard, meters));
        config.setDataSource(source);
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(idle);
        config.setConnectionTimeout(patience.toMillis());
        config.setConnectionInitSql(SHORT_LOCK_WAIT + ";" + session);
        config.setValidationTimeout(Math.min(patience.toMillis(), 1_000));
        // A shard that is down must not keep its member from starting to serve the others.
        config.setInitializationFailTimeout(-1);
        config.setExceptionOverride(new Evictions());
        config.setMetricsTrackerFactory(new MicrometerMetricsTrackerFactory(meters));
        this.pool = new HikariDataSource(config);
    }

    /** A member and a resilient client in one JVM would else share meters, of which the first to close takes away all. */
    private static String freeName(String shard, MeterRegistry meters) {
        String name = shard;
        for (int number = 2;
                meters.find("hikaricp.connections").tag("pool", name).meter() != null;
                number++) {
            name = shard + " (" + number + ")";
        }
        return name;
    }

    public String shard() {
        return shard;
    }

    /** @throws SQLException if no connection to a primary is to be had within the pool's patience */
    public ShardConnection connect() throws SQLException {
        ShardConnection connection = borrow();
        checkReadOnly(connection);
        return connection;
    }

    /**
     * As {@link #connect}. A write that is never sent to a read-only primary cannot end with an unknown outcome.
     *
     * @throws ReadOnlyException if the primary is known to take no writes
     */
    public ShardConnection connectToWrite() throws SQLException {
        ShardConnection connection = borrow();
        Optional<Duration> age = checkReadOnly(connection);
        if (age.isPresent()) {
            connection.close();
            throw new ReadOnlyException(age.get());
        }
        return connection;
    }

    private Optional<Duration> checkReadOnly(ShardConnection connection) throws SQLException {
        try {
            return readOnly.check(connection);
        } catch (SQLException | RuntimeException | Error e) {
            connection.discard();
            connection.close();
            throw e;
        }
    }

    /** A primary that was silent during a failover may answer again on its old connections, without the later writes. */
    private ShardConnection borrow() throws SQLException {
        ShardConnection connection = borrowAny();
        while (primary instanceof ConnectionSource known && known.leadsToFormerPrimary(connection.driver())) {
            connection.discard();
            connection.close();
            connection = borrowAny();
        }
        return connection;
    }

    private ShardConnection borrowAny() throws SQLException {
        try {
            return new ShardConnection(pool.getConnection(), this);
        } catch (SQLTransientConnectionException timeout) {
            renewIfIdleAreDead();
            SQLException reason = source.failure();
            throw reason == null
                    ? timeout
                    : new SQLTransientConnectionException(timeout.getMessage(), reason.getSQLState(), reason);
        }
    }

    /**
     * If a caller timed out although connections are idle, its time went into testing dead ones. The others lead to the same silent
     * host, and each would take another second.
     */
    private void renewIfIdleAreDead() {
        @Nullable HikariPoolMXBean connections = pool.getHikariPoolMXBean();
        if (connections != null && connections.getIdleConnections() > 0) {
            connections.softEvictConnections();
        }
    }

    /** Closes the connections that are idle now, and the others when they come back: they lead to a lost primary. */
    public void renewAll() {
        @Nullable HikariPoolMXBean connections = pool.getHikariPoolMXBean();
        if (connections != null) {
            connections.softEvictConnections();
        }
    }

    FullDisk fullDisk() {
        return fullDisk;
    }

    void evict(Connection connection) {
        pool.evictConnection(connection);
    }

    @Override
    public void close() {
        source.close();
        pool.close();
    }
}
