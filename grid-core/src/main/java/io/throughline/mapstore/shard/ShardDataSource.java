package io.throughline.mapstore.shard;

import io.throughline.mapstore.config.Credentials;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Opens connections whose server notices within ten seconds that this side is gone, as soon as the cluster notices it. As Linux has
 * it that takes two hours, for which a member that lost its power holds its writer's row, and everyone waits who has to fence it.
 */
final class ShardDataSource implements ConnectionSource {

    /**
     * In a statement of its own, as a pooler in between refuses start parameters that it doesn't know. What is stricter stays, 0
     * stands for the system's own, and over a Unix socket nothing of it counts. A tcp_user_timeout is what ends a connection that
     * still has something to send.
     *
     * <p>PostgreSQL would plan a look for {@code key = ANY (…)} anew each time, which takes longer than the look, as it expects more of
     * a plan that knows the keys. A plan that stays is made while a table may still be small, and must not read it whole once it has grown.
     * What can only be read whole then counts as dear enough to be compiled, but isn't.
     */
    private static final String SESSION = """
            SELECT set_config(name, least(nullif(greatest(current_setting(name)::int, 0), 0), own)::text, false)
            FROM (VALUES ('tcp_keepalives_idle', 5), ('tcp_keepalives_interval', 1), ('tcp_keepalives_count', 5),
                         ('tcp_user_timeout', 10000)) AS session (name, own)
            UNION ALL SELECT set_config(name, own, false)
            FROM (VALUES ('plan_cache_mode', 'force_generic_plan'), ('enable_seqscan', 'off'), ('jit', 'off')) AS session (name, own)""";

    private final PGSimpleDataSource driver;
    private final Credentials credentials;
    private final Duration socketTimeout;

    /** @param socketTimeout replaces the driver's own once the session is set up */
    ShardDataSource(PGSimpleDataSource driver, Credentials credentials, Duration socketTimeout) {
        ZonelessLogin.putInto(driver);
        this.driver = driver;
        this.credentials = credentials;
        this.socketTimeout = socketTimeout;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = SessionSettings.connect(
                driver, credentials.user(), credentials.password().current());
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION);
            connection.setNetworkTimeout(Runnable::run, (int) socketTimeout.toMillis());
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }
}
