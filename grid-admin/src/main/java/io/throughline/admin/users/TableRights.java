package io.throughline.admin.users;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.grants.MapColumns;
import io.throughline.mapstore.schema.TableName;
import io.throughline.mapstore.schema.UserTableCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans the grants on one map's table. It looks at the grants to the role itself, because those of other roles may go away.
 *
 * @param role as it stands in SQL; it need not exist yet
 */
record TableRights(Connection connection, GridMapConfig map, UserTableCatalog.Relation table, String role) {

    static final List<String> ALL = List.of("SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE");

    /** The grants on the table, which have no column's name, and those on its columns. */
    private static final String ENTRIES = """
            WITH entries AS (
                SELECT attname, privilege_type, grantor, relowner FROM pg_class, LATERAL (
                    SELECT NULL::name, coalesce(relacl, acldefault('r', relowner))
                    UNION ALL SELECT attname, attacl FROM pg_attribute WHERE attrelid = pg_class.oid AND NOT attisdropped
                ) AS lists (attname, acl), aclexplode(acl)
                WHERE pg_class.oid = ?::oid AND grantee = to_regrole(?))
            """;

    private static final String ON_TABLE = ENTRIES + "SELECT privilege_type FROM entries WHERE attname IS NULL";
    private static final String ANYWHERE = ENTRIES + "SELECT privilege_type FROM entries";

    private static final String COLUMNS =
            ENTRIES + "SELECT attname FROM entries WHERE attname IS NOT NULL AND privilege_type = ?";

    /** The empty name stands for the whole table. Only the role that has made a grant can revoke it. */
    private static final String REVOCABLE = ENTRIES + """
            SELECT coalesce(attname, '') FROM entries
            WHERE privilege_type = ? AND (grantor = relowner OR pg_get_userbyid(grantor) = current_user)""";

    private static final String OTHER_GRANTORS = ENTRIES
            + "SELECT grantor FROM entries WHERE grantor <> relowner AND pg_get_userbyid(grantor) <> current_user";

    /** The table's schema, and the sequences that an insert uses. */
    private static final String SURROUNDINGS = """
            WITH given (relation, role) AS (VALUES (?::oid, to_regrole(?)::oid)), objects (id, name, acl) AS (
                SELECT schema.oid, format('SCHEMA %%I', nspname), nspacl
                FROM given JOIN pg_class ON pg_class.oid = relation JOIN pg_namespace AS schema ON schema.oid = relnamespace
                UNION ALL
                SELECT sequence.oid, format('SEQUENCE %%s.%%I', sequence.relnamespace::regnamespace, sequence.relname), sequence.relacl
                FROM given, %s WHERE adrelid = relation)
            """.formatted(UserTableCatalog.SEQUENCES);

    private static final String CLOSED = SURROUNDINGS + """
            SELECT name FROM given, objects
            WHERE NOT EXISTS (SELECT FROM aclexplode(acl) WHERE grantee IN (0, role) AND privilege_type = 'USAGE')""";

    private static final String OPENED = SURROUNDINGS
            + "SELECT name FROM given, objects, aclexplode(acl) WHERE grantee = role AND privilege_type = 'USAGE'";

    private static final String ONLY_OPENED = SURROUNDINGS + """
            SELECT id FROM given, objects WHERE NOT EXISTS (SELECT FROM aclexplode(acl) WHERE grantee = role AND privilege_type <> 'USAGE')""";

    /** The parameters are the tables on which the role is about to lose all privileges, and those on which it loses INSERT. */
    private static final String UNNEEDED = OPENED + """
             AND NOT EXISTS (
                SELECT FROM pg_shdepend JOIN pg_class ON classid = 'pg_class'::regclass AND pg_class.oid = objid
                WHERE refobjid = role AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
                  AND relnamespace = id AND relkind <> 'S' AND objid <> ALL (string_to_array(?, ',')::oid[]))
            AND NOT EXISTS (
                SELECT FROM %s JOIN pg_class AS filled ON filled.oid = adrelid,
                    LATERAL (SELECT filled.relacl UNION ALL SELECT attacl FROM pg_attribute WHERE attrelid = adrelid) AS lists (acl),
                    aclexplode(lists.acl) AS granted
                WHERE sequence.oid = id AND granted.grantee = role AND granted.privilege_type = 'INSERT'
                  AND adrelid <> ALL (string_to_array(?, ',')::oid[]))""".formatted(UserTableCatalog.SEQUENCES);

    /**
     * Returns nothing if the shard lacks the table.
     *
     * @param map with its shape, unless it is out of service
     */
    static Optional<TableRights> find(Connection connection, GridMapConfig map, String role) throws SQLException {
        return tableOf(connection, map).map(table -> new TableRights(connection, map, table, role));
    }

    static Optional<UserTableCatalog.Relation> tableOf(Connection connection, GridMapConfig map) throws SQLException {
        UserTableConfig own = map.userTable();
        Optional<TableName> name = TableName.parse(own == null ? map.table() : own.table());
        return name.isEmpty()
                ? Optional.empty()
                : UserTableCatalog.read(connection, name.get()).map(UserTableCatalog::relation);
    }

    boolean isReadOnly() {
        return table.isView() || (map.userTable() != null && map.userTable().readOnly());
    }

    /** Returns those of {@link #ALL} that the role has on the table, or on all columns that the map shows. */
    Set<String> held() throws SQLException {
        Set<String> held = new HashSet<>(ask(ON_TABLE));
        held.retainAll(ALL);
        List<String> shown = MapColumns.shown(map);
        for (String privilege : MapColumns.PRIVILEGES) {
            if (!shown.isEmpty() && ask(COLUMNS, privilege).containsAll(shown)) {
                held.add(privilege);
            }
        }
        return held;
    }

    /** Returns the privileges that the role has on the table or on any column. */
    Set<String> partlyHeld() throws SQLException {
        return Set.copyOf(ask(ANYWHERE));
    }

    boolean hasGrants() throws SQLException {
        return !ask(ANYWHERE).isEmpty();
    }

    /** Returns the statement, if it is needed, that takes these privileges. A REVOKE on a table also takes them on each column. */
    List<String> revoke(Collection<String> unwanted) throws SQLException {
        return statement(
                "REVOKE",
                ALL.stream()
                        .filter(unwanted::contains)
                        .filter(partlyHeld()::contains)
                        .toList());
    }

    /** Returns the statement, if it is needed, that gives these privileges. It gives none on a column that the map omits. */
    List<String> grant(Set<String> wanted) throws SQLException {
        List<String> onTable = ask(ON_TABLE);
        Set<String> held = held();
        List<String> lacking = new ArrayList<>();
        for (String privilege : ALL) {
            boolean complete = onTable.contains(privilege)
                    || (held.contains(privilege)
                            && ask(COLUMNS, privilege).containsAll(MapColumns.granted(privilege, map)));
            if (wanted.contains(privilege) && !complete) {
                lacking.add(MapColumns.inGrant(privilege, map));
            }
        }
        return statement("GRANT", lacking);
    }

    /** Returns the statements that take the role's privileges from the columns that the map omits, and leave them on the others. */
    List<String> narrow() throws SQLException {
        List<String> omitted = MapColumns.omitted(map);
        if (omitted.isEmpty()) {
            return List.of();
        }
        List<String> taken = new ArrayList<>();
        List<String> given = new ArrayList<>();
        for (String privilege : MapColumns.PRIVILEGES) {
            List<String> places = ask(REVOCABLE, privilege);
            List<String> columns = omitted.stream().filter(places::contains).toList();
            if (places.contains("")) {
                taken.add(privilege);
                given.add(MapColumns.inGrant(privilege, map));
            } else if (!columns.isEmpty()) {
                taken.add(MapColumns.on(privilege, columns));
            }
        }
        return Stream.concat(statement("REVOKE", taken).stream(), statement("GRANT", given).stream())
                .toList();
    }

    private List<String> statement(String verb, List<String> privileges) {
        return privileges.isEmpty()
                ? List.of()
                : List.of(verb + " " + String.join(", ", privileges) + " ON " + table.name()
                        + (verb.equals("GRANT") ? " TO " : " FROM ") + role);
    }

    /** Returns the schema and the sequences that the role needs and may not use, as they stand in a GRANT. */
    List<String> closedSurroundings(boolean inserts) throws SQLException {
        return ask(CLOSED).stream()
                .filter(object -> map.hasUserTable() && (inserts || object.startsWith("SCHEMA")))
                .toList();
    }

    /**
     * Returns the schema and the sequences that the role may use, and needs for no table.
     *
     * @param unread the ids of the tables on which it is about to have no privilege
     * @param unwritten the ids of those on which it is about to have no INSERT
     */
    List<String> unneededSurroundings(List<String> unread, List<String> unwritten) throws SQLException {
        return Queries.column(connection, UNNEEDED, id(), role, String.join(",", unread), String.join(",", unwritten));
    }

    String id() {
        return Long.toString(table.oid());
    }

    List<String> revokeSurroundings() throws SQLException {
        return ask(OPENED).stream()
                .map(object -> "REVOKE USAGE ON " + object + " FROM " + role)
                .toList();
    }

    /** Returns the ids of the objects on which the role has nothing but what {@code users add} gives. */
    List<String> revocableObjects() throws SQLException {
        List<String> ids = new ArrayList<>(ask(ONLY_OPENED));
        if (ALL.containsAll(ask(ANYWHERE)) && ask(OTHER_GRANTORS).isEmpty()) {
            ids.add(id());
        }
        return ids;
    }

    private List<String> ask(String query, String privilege) throws SQLException {
        return Queries.column(connection, query, id(), role, privilege);
    }

    private List<String> ask(String query) throws SQLException {
        return Queries.column(connection, query, id(), role);
    }
}
