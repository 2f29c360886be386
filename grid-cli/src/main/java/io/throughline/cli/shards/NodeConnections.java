package io.throughline.cli.shards;

import io.throughline.admin.Poolers;
import io.throughline.admin.Primaries;
import io.throughline.admin.ShardRecords;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.DatabaseConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Connections that only read, as the role of the configuration. Each is checked against the server's own record of the grid, so no
 * command reads a part of the shards, or another grid's, because its throughline.yaml is wrong. Thread-safe.
 */
public record NodeConnections(GridConfig config, ShardRecords records) {

    private static final long PAUSE_NANOS = 250_000_000L;

    public static NodeConnections of(GridConfig config) {
        return new NodeConnections(config, new ShardRecords(config));
    }

    /** To one node, whatever it is to its shard. It may lack a record, as in a grid that is being made. */
    public Connection node(HostAndPort host, int answerSeconds) throws SQLException {
        List<ShardConfig> shards = config.shards().stream()
                .filter(shard -> shard.hosts().contains(host))
                .toList();
        return checked(source(host, answerSeconds).getConnection(), shards, false, answerSeconds);
    }

    /** To whichever host is primary now. */
    public Connection primary(ShardConfig shard, int answerSeconds) throws SQLException {
        return checked(
                Primaries.connect(shard, host -> source(host, answerSeconds)), List.of(shard), true, answerSeconds);
    }

    HostAndPort primaryHost(ShardConfig shard, int answerSeconds) throws SQLException {
        return Primaries.find(shard, host -> source(host, answerSeconds));
    }

    /** Waits for a primary while a shard has none, as in a failover. */
    public Connection primary(ShardConfig shard, int answerSeconds, Duration patience) throws SQLException {
        Deadline deadline = Deadline.after(patience);
        while (true) {
            try {
                return primary(shard, answerSeconds);
            } catch (SQLException e) {
                if (ServerErrors.isLasting(e)
                        || deadline.hasPassed()
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private Connection checked(Connection connection, List<ShardConfig> shards, boolean needsRecord, int answerSeconds)
            throws SQLException {
        try {
            connection.setNetworkTimeout(Runnable::run, answerSeconds * 1000); // The login may have had longer.
            for (ShardConfig shard : shards) {
                records.check(shard.name(), connection, needsRecord);
            }
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private DataSource source(HostAndPort host, int answerSeconds) {
        DatabaseConfig database = config.database();
        ConnectionsConfig limits = config.connections();
        PGSimpleDataSource source = Primaries.driver(host, limits);
        source.setDatabaseName(database.name());
        source.setUser(database.credentials().user());
        source.setPassword(database.credentials().password().current());
        source.setApplicationName("throughline grid");
        source.setSocketTimeout(answerSeconds == 0 ? 0 : Math.max(answerSeconds, source.getConnectTimeout()));
        source.setReadOnly(true);
        return Poolers.sessionsOnly(source);
    }
}
