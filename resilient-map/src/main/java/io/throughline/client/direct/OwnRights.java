package io.throughline.client.direct;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Table;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What one shard's catalog says about the rights of a client's own role. Thread-safe.
 *
 * <p>PostgreSQL checks each statement itself, but that leaves three gaps. It keeps the sessions of a role that has lost LOGIN. It takes a
 * remove for an update, because that writes a tombstone. And its denial of a fallback says nothing about the attempt that still waits for
 * a member, so only a call that is refused before it is sent has a certain outcome.
 */
final class OwnRights {

    /**
     * A client's file need not name the members' role, so the group of users is known by its ending and by the schema that it opens. A
     * user may have only the map's columns, and members and PostgreSQL both check which.
     */
    private static final String SQL = """
        SELECT rolcanlogin AND coalesce(rolvaliduntil > now(), true) AND has_database_privilege(current_database(), 'CONNECT')
                AND has_schema_privilege('throughline', 'USAGE')
                AND EXISTS (SELECT FROM pg_catalog.pg_roles WHERE right(rolname, 6) = '_users' AND pg_has_role(oid, 'USAGE')),
            name, ARRAY(
                SELECT privilege FROM unnest('{SELECT, INSERT, UPDATE, DELETE}'::text[]) AS privilege
                WHERE NOT (has_schema_privilege(relnamespace, 'USAGE') AND (has_table_privilege(pg_class.oid, privilege)
                    OR CASE privilege WHEN 'DELETE' THEN false ELSE has_any_column_privilege(pg_class.oid, privilege) END)))
        FROM pg_catalog.pg_roles LEFT JOIN unnest(?::text[]) AS given (name) ON true
            LEFT JOIN pg_catalog.pg_namespace ON nspname = (parse_ident(name))[1]::name
            LEFT JOIN pg_catalog.pg_class ON relnamespace = pg_namespace.oid AND relname = (parse_ident(name))[2]::name
        WHERE pg_roles.oid = (SELECT usesysid FROM pg_stat_get_activity(pg_backend_pid()))""";

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private static final Set<String> REFUSED_LOGIN = Set.of("28000", "28P01", INSUFFICIENT_PRIVILEGE);

    /**
     * No narrower grant will do, because whoever may set a value to NULL may set it to anything. A member cannot stand in either: its delete
     * carries no deadline, so one that the client has given up on could remove a later write.
     */
    private static final List<String> FOR_TOMBSTONE = List.of("SELECT", "INSERT", "UPDATE", "DELETE");

    /** No statement is sent on older knowledge. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Known(long askedNanos, boolean isUser, Map<String, List<String>> missingByTable) {}

    private final String user;
    private final String shard;
    private final Set<String> tables = ConcurrentHashMap.newKeySet();
    private volatile Known known = new Known(System.nanoTime() - FRESH_NANOS, true, Map.of());
    private volatile @Nullable Denial refusedLogin;

    OwnRights(GridConfig config, String shard) {
        this.user = config.database().credentials().user();
        this.shard = shard;
        config.createdTables().forEach(map -> tables.add(map.table()));
    }

    void include(GridMapConfig userTable) {
        tables.add(userTable.table());
    }

    /** Asks the shard again. */
    void read(ShardPool pool) throws SQLException {
        try (ShardConnection connection = pool.connect()) {
            read(connection);
        } catch (SQLException failure) {
            refusedLogin = ofConnecting(failure);
            throw failure;
        }
    }

    private void read(ShardConnection connection) throws SQLException {
        long asked = System.nanoTime();
        boolean isUser = false; // A role that was dropped has no row.
        Map<String, List<String>> missing = new HashMap<>();
        try (PreparedStatement query = connection.jdbc().prepareStatement(SQL)) {
            query.setObject(1, tables.toArray(String[]::new));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    isUser = rows.getBoolean(1);
                    missing.put(rows.getString(2), List.of((String[])
                            rows.getArray(3).getArray()));
                }
            }
        } catch (SQLException failure) {
            connection.endFailedRead(failure);
            throw failure;
        }
        adopt(new Known(asked, isUser, missing));
    }

    private synchronized void adopt(Known read) {
        refusedLogin = null;
        if (read.askedNanos() - known.askedNanos() >= 0) {
            known = read;
        }
    }

    /** Returns null if the statement may be sent. It asks the shard only if the regular reading has fallen behind. */
    @Nullable
    Denial before(ShardConnection connection, Table table, Verb verb) throws SQLException {
        if (System.nanoTime() - known.askedNanos() >= FRESH_NANOS) {
            read(connection);
        }
        return lastKnown(table, verb);
    }

    /** Returns null unless the shard's last answer forbids the call. This does not block. */
    @Nullable
    Denial lastKnown(Table table, Verb verb) {
        Known now = known;
        if (!now.isUser()) {
            return Denial.ofRole(user, shard);
        }
        List<String> missing = now.missingByTable().getOrDefault(table.name(), List.of());
        List<String> needed = privileges(table, verb);
        return Collections.disjoint(missing, needed)
                ? null
                : Denial.ofGrants(
                        user,
                        table.name(),
                        verb,
                        needed.stream().filter(missing::contains).toList());
    }

    /** Returns null unless the last reading could not log in. */
    @Nullable
    Denial refusedLogin() {
        return refusedLogin;
    }

    /** Returns null unless the shard has refused the login. */
    @Nullable
    Denial ofConnecting(SQLException failure) {
        return REFUSED_LOGIN.contains(String.valueOf(failure.getSQLState()))
                ? Denial.ofLogin(user, shard, failure)
                : null;
    }

    /** Returns null unless the statement has failed for lack of a right. */
    @Nullable
    Denial ofStatement(Table table, Verb verb, SQLException failure) {
        return INSUFFICIENT_PRIVILEGE.equals(failure.getSQLState())
                ? Denial.ofStatement(user, table.name(), privileges(table, verb), failure)
                : null;
    }

    private static List<String> privileges(Table table, Verb verb) {
        return switch (verb) {
            case LOAD -> Right.READ.privileges();
            case PUT -> Right.WRITE.privileges();
            case REMOVE -> table.config().hasUserTable() ? Right.DELETE.privileges() : FOR_TOMBSTONE;
        };
    }
}
