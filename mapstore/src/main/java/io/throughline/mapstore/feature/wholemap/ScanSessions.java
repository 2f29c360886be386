package io.throughline.mapstore.feature.wholemap;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.shard.ConnectionSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.PGConnection;

/**
 * Opens connections for scans. A member's other sessions are set up for short statements by key, which a scan is not.
 *
 * @param timeout how long a statement may run without returning rows
 */
record ScanSessions(ConnectionSource server, Duration timeout) implements ConnectionSource {

    /**
     * The best plan depends on the values in a filter, so each statement is planned for its parameters. Parallel workers would take
     * the cores that gets and puts need. PostgreSQL times each fetch from a cursor on its own, so a long scan does not time out.
     */
    private static final String SETTINGS = """
            SELECT set_config('enable_seqscan', 'on', false), set_config('plan_cache_mode', 'force_custom_plan', false),
                   set_config('max_parallel_workers_per_gather', '0', false), set_config('statement_timeout', ?, false)""";

    /** The server's own timeout should come first, because it also ends the statement. */
    private static final Duration SOCKET_MARGIN = Duration.ofSeconds(2);

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = server.getConnection();
        try {
            setUp(connection);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public boolean leadsToFormerPrimary(PGConnection connection) {
        return server.leadsToFormerPrimary(connection);
    }

    void setUp(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(SETTINGS)) {
            statement.setString(1, Long.toString(timeout.toMillis()));
            statement.execute();
        }
        connection.setNetworkTimeout(
                Runnable::run, (int) timeout.plus(SOCKET_MARGIN).toMillis());
    }

    static String time(Connection primary) throws SQLException {
        return Queries.prepared(primary, "SELECT now()::text").one(row -> row.getString(1));
    }

    /** Sets what {@code SqlTerms.PRIMARY_TIME} reads. */
    static void setPrimaryTime(Connection standby, String time) throws SQLException {
        try (PreparedStatement statement =
                standby.prepareStatement("SELECT set_config('throughline.primary_time', ?, false)")) {
            statement.setString(1, time);
            statement.execute();
        }
    }
}
