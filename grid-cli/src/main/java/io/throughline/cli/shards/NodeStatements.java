package io.throughline.cli.shards;

import io.throughline.admin.Inspection;
import io.throughline.cli.shards.NodeState.Role;
import io.throughline.cli.shards.NodeState.Standby;
import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a PostgreSQL server about its role and its replication. Stateless. */
public final class NodeStatements {

    private static final String ROLE = "SELECT pg_is_in_recovery()";

    /** The view has no row while a standby is not connected, and a row without values for a role outside pg_read_all_stats. */
    private static final String RECEIVER = """
            SELECT conninfo, coalesce(nullif(current_setting('cluster_name'), ''), 'walreceiver') FROM pg_stat_wal_receiver""";

    /**
     * The receiver shows every option of its connection as {@code keyword=value}, without quotes, in libpq's order
     * ({@code libpqrcv_get_conninfo}). The fallback is cluster_name, or else "walreceiver", and counts if there is no other name.
     */
    private static final Pattern APPLICATION_NAME =
            Pattern.compile(" (?:fallback_)?application_name=(.*?)(?= [a-z_]+=|$)");

    /** They stay connected to standbys for that alone. */
    private static final String MEMBERS = """
            SELECT count(*) > 0 FROM pg_stat_activity
            WHERE application_name = 'throughline member' AND datname = current_database()""";

    private NodeStatements() {}

    public static Role role(Connection connection) throws SQLException {
        return Queries.plain(connection, ROLE).one(row -> row.getBoolean(1) ? Role.STANDBY : Role.PRIMARY);
    }

    static String startedAt(Connection connection) throws SQLException {
        return Queries.plain(connection, "SELECT pg_postmaster_start_time()::text")
                .one(row -> row.getString(1));
    }

    /** Returns as much as the server tells: the standbys with their lag, without it, or none. */
    static List<Standby> standbys(Connection primary) throws SQLException {
        try {
            return Inspection.standbys(primary).stream()
                    .map(each -> new Standby(
                            each.name(), each.streaming(), each.sync(), each.lagBytes() < 0 ? null : each.lagBytes()))
                    .toList();
        } catch (SQLException e) {
            if (ServerErrors.isNotAvailable(e)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Returns the name by which a standby is connected to its primary; empty if it isn't, and null if the server does not tell. */
    static @Nullable String streamsAs(Connection standby) throws SQLException {
        try (Statement statement = standby.createStatement();
                ResultSet row = statement.executeQuery(RECEIVER)) {
            if (!row.next()) {
                return "";
            }
            String conninfo = row.getString(1);
            if (conninfo == null) {
                return null;
            }
            // After a switch to a new timeline it lacks the name that the receiver falls back on.
            Matcher name = APPLICATION_NAME.matcher(conninfo);
            return name.find() ? name.group(1) : row.getString(2);
        } catch (SQLException e) {
            if (ServerErrors.isNotAvailable(e)) {
                return null;
            }
            throw e;
        }
    }

    static boolean isReadByMembers(Connection standby) throws SQLException {
        return Queries.plain(standby, MEMBERS).one(row -> row.getBoolean(1));
    }
}
