package io.throughline.admin.shards;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.Pause;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The sessions of resilient clients on one server, be it a primary or a standby. A client looks for routes only when it connects, so
 * {@code shards enable} must end them.
 */
record ClientSessions(
        GridConfig config, ShardConfig shard, HostAndPort host, Function<ShardConfig, Administrator> administrators) {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(50);

    // Every role sees these columns of every session. PgBouncer can append the client's address to the name.
    // Another proxy may replace the name, and a session on a standby takes no lock.
    // So every session of the members' role with an unknown name counts too.
    private static final String CLIENTS =
            " FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()"
                    + " AND (application_name ~ '^throughline resilient client( - |$)' OR usename = ? AND application_name !~ '^throughline '"
                    + " OR pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND (classid, objid, objsubid) = ("
                    + RoutesTable.CLIENT_LOCK + ", 2)))";
    private static final String LISTED = CLIENTS + " AND pid = ANY (string_to_array(?, ',')::integer[])";
    private static final String OUT_OF_REACH = "SELECT DISTINCT usename" + CLIENTS
            + " AND NOT pg_has_role(usesysid, 'USAGE') AND NOT pg_has_role('pg_signal_backend', 'USAGE')";

    List<String> obstacles() {
        List<String> obstacles = new ArrayList<>();
        try (Connection connection = connectToEnd()) {
            List<String> users = Queries.column(connection, OUT_OF_REACH, memberRole());
            if (!users.isEmpty()) {
                String role = TableShape.quoted(connection.getMetaData().getUserName());
                obstacles.add(where() + role + " may not end the sessions of the resilient clients of "
                        + String.join(", ", users) + ". Run GRANT pg_signal_backend TO " + role
                        + ", or stop those clients for a moment.");
            }
        } catch (SQLException e) {
            obstacles.add(where() + "its clients cannot be looked at: " + SqlReason.of(e)
                    + ". Every server must answer, standbys too. If this one is gone for good, take it out of "
                    + config.file() + ".");
        }
        return obstacles;
    }

    /** On a standby that lags, a new session would still find no routes. */
    void awaitRoutes(long version) {
        try (Connection connection = connect(config.database().credentials())) {
            await(
                    connection,
                    same -> GridTables.read(same).version() >= version,
                    "it has not received the routes from its primary");
        } catch (SQLException e) {
            throw unfinished(SqlReason.of(e), e);
        }
    }

    /** The sessions are listed before the login is chosen, so that a client that connects in between cannot be beyond its rights. */
    void end() {
        try (Connection member = connect(config.database().credentials())) {
            String backends = String.join(",", Queries.column(member, "SELECT pid" + CLIENTS, memberRole()));
            try (Connection connection = connectToEnd()) {
                await(
                        connection,
                        same -> Queries.column(
                                        same, "SELECT pg_terminate_backend(pid)" + LISTED, memberRole(), backends)
                                .isEmpty(),
                        "some of the backends " + backends + " have not ended");
            }
        } catch (SQLException e) {
            throw unfinished(SqlReason.of(e), e);
        }
    }

    private static void await(Connection connection, ShardSessions.Work<Boolean> condition, String otherwise)
            throws SQLException {
        Deadline end = Deadline.after(PATIENCE);
        while (!condition.on(connection)) {
            if (end.hasPassed() || !Pause.of(PAUSE)) {
                throw new SQLException(otherwise, "57014");
            }
        }
    }

    /** Only clients with the roles of users need the administrator. */
    private Connection connectToEnd() throws SQLException {
        Credentials member = config.database().credentials();
        try (Connection connection = connect(member)) {
            return connect(
                    Queries.column(connection, OUT_OF_REACH, memberRole()).isEmpty()
                            ? member
                            : administrators.apply(shard).credentials());
        }
    }

    private Connection connect(Credentials login) throws SQLException {
        return new ShardConnections(config.database().name(), login, config.connections(), "throughline shards")
                .host(host)
                .getConnection();
    }

    private StartRefusedException unfinished(String reason, SQLException cause) {
        return new StartRefusedException(where() + reason + ". " + Enabling.AGAIN, cause);
    }

    private String memberRole() {
        return config.database().credentials().user();
    }

    private String where() {
        return shard.name() + ", " + host + ": ";
    }
}
