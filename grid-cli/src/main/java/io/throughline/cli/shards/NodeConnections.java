package io.throughline.cli.shards;

import io.throughline.mapstore.admin.Poolers;
import io.throughline.mapstore.admin.Primaries;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.DatabaseConfig;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.SessionSettings;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Connections that only read, with the role that the members have. Stateless. */
public record NodeConnections(DatabaseConfig database, ConnectionsConfig limits) {

    private static final int CONNECT_SECONDS = 2;
    private static final long PAUSE_NANOS = 250_000_000L;

    public static NodeConnections of(GridConfig config) {
        return new NodeConnections(config.database(), config.connections());
    }

    /** To one node, whatever it is to its shard. */
    public Connection node(HostAndPort host, int answerSeconds) throws SQLException {
        return seeingAllRows(source(host, answerSeconds).getConnection());
    }

    /** To whichever host is primary now. */
    public Connection primary(ShardConfig shard, int answerSeconds) throws SQLException {
        return seeingAllRows(Primaries.connect(shard, host -> source(host, answerSeconds)));
    }

    /** Waits for a primary while a shard has none, as in a failover. */
    public Connection primary(ShardConfig shard, int answerSeconds, Duration patience) throws SQLException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return primary(shard, answerSeconds);
            } catch (SQLException e) {
                if (ServerErrors.isLasting(e)
                        || System.nanoTime() - deadline > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** With row_security off, a policy that would hide rows raises an error instead, so no export is short without a word. */
    private static Connection seeingAllRows(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET row_security = off; " + SessionSettings.OF_DOCUMENTS);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private DataSource source(HostAndPort host, int answerSeconds) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setServerNames(new String[] {host.hostInUrl()});
        source.setPortNumbers(new int[] {host.port()});
        source.setDatabaseName(database.name());
        source.setUser(database.credentials().user());
        source.setPassword(database.credentials().password().current());
        source.setApplicationName("throughline grid");
        source.setConnectTimeout(CONNECT_SECONDS);
        source.setSocketTimeout(answerSeconds);
        source.setReadOnly(true);
        source.setSslMode(limits.tls().sslmode());
        Path rootCertificate = limits.rootCertificate();
        if (rootCertificate != null) {
            source.setSslRootCert(rootCertificate.toString());
        }
        return Poolers.sessionsOnly(source);
    }
}
