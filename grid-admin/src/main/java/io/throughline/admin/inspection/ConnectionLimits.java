package io.throughline.admin.inspection;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.ConnectionNeeds;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/** Compares a grid's {@link ConnectionNeeds} with the limits of one server, its database and the members' role. Stateless. */
final class ConnectionLimits {

    /** PostgreSQL 15 has no reserved_connections. */
    private static final String LIMITS = """
            SELECT current_setting('max_connections')::int AS most,
                   current_setting('superuser_reserved_connections')::int
                       + coalesce(current_setting('reserved_connections', true)::int, 0) AS reserved,
                   rolname, rolconnlimit, datname, datconnlimit
            FROM pg_roles, pg_database
            WHERE rolname = session_user AND datname = current_database()""";

    /** One limit, with the advice that raises it to a given number of sessions. */
    private record Limit(int sessions, String description, IntFunction<String> advice) {}

    private ConnectionLimits() {}

    /** Judges the server of this connection, which must have the members' role. */
    static Finding check(Connection connection, GridConfig config, String shard, String subject) throws SQLException {
        List<Limit> limits = read(connection, config.durability());
        Limit lowest = Collections.min(limits, comparingInt(Limit::sessions));
        ConnectionNeeds member = ConnectionNeeds.ofMember(config, shard);
        int needed = config.members() * member.sessions();
        int ofClient = ConnectionNeeds.ofResilientClient(config).sessions();
        String sum = lowest.description() + ". The members may need " + needed + " (" + config.members() + " x "
                + member.toAnyServer() + " connections x " + ConnectionNeeds.SESSIONS_OF_A_CONNECTION
                + "), and each resilient client " + ofClient + ". ";
        if (needed <= lowest.sessions()) {
            int clients = (lowest.sessions() - needed) / ofClient;
            String room =
                    "That leaves room for " + clients + (clients == 1 ? " resilient client" : " resilient clients");
            return new Finding(Level.FINE, subject, "connections", sum + room + ", if no other program connects");
        }
        int withRoomForClients = 2 * needed;
        String advice = limits.stream()
                .filter(limit -> limit.sessions() < needed)
                .map(limit -> limit.advice().apply(withRoomForClients))
                .collect(joining(", and "));
        return new Finding(
                Level.COSTS_SPEED,
                subject,
                "connections",
                sum + "The server refuses connections beyond its limit. Lower connections.pool-size in " + config.file()
                        + ", or " + advice);
    }

    private static List<Limit> read(Connection connection, Durability durability) throws SQLException {
        return Queries.plain(connection, LIMITS).one(row -> {
            List<Limit> limits = new ArrayList<>();
            limits.add(ofServer(row.getInt("most"), row.getInt("reserved"), durability));
            limits.add(of("ROLE", row.getString("rolname"), row.getInt("rolconnlimit")));
            limits.add(of("DATABASE", row.getString("datname"), row.getInt("datconnlimit")));
            limits.removeIf(limit -> limit.sessions() < 0); // -1 means that there is no limit.
            return limits;
        });
    }

    private static Limit ofServer(int most, int reserved, Durability durability) {
        String set = durability == Durability.PROVIDER ? "set" : "ALTER SYSTEM SET";
        return new Limit(
                most - reserved,
                "max_connections is " + most + ", of which " + reserved + " are reserved",
                sessions -> set + " max_connections = " + (sessions + reserved) + " and restart the server");
    }

    private static Limit of(String kind, String name, int limit) {
        return new Limit(
                limit,
                "the " + kind.toLowerCase(Locale.ROOT) + " " + name + " has a connection limit of " + limit,
                sessions -> "ALTER " + kind + " \"" + name + "\" CONNECTION LIMIT " + sessions + " on the primary");
    }
}
