package io.throughline.admin.users;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.schema.Queries;
import io.throughline.mapstore.schema.TableName;
import io.throughline.mapstore.schema.UserTableCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans the grants on one map's table. It looks at the grants to the role itself, because those of other roles may go away.
 *
 * @param role as it stands in SQL; it need not exist yet
 */
record TableRights(Connection connection, GridMapConfig map, UserTableCatalog.Relation table, String role) {

    static final List<String> ALL = List.of("SELECT", "INSERT", "UPDATE", "DELETE", "TRUNCATE");

    private static final String HELD = """
            SELECT privilege_type FROM pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
            WHERE oid = ?::oid AND grantee = to_regrole(?)""";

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

    /** Returns nothing if the shard lacks the table. */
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

    List<String> held() throws SQLException {
        return ask(HELD);
    }

    List<String> grant(List<String> privileges) throws SQLException {
        List<String> statements = new ArrayList<>();
        List<String> lacking = new ArrayList<>(privileges);
        lacking.removeAll(held());
        if (!lacking.isEmpty()) {
            statements.add("GRANT " + String.join(", ", lacking) + " ON " + table.name() + " TO " + role);
        }
        if (map.hasUserTable()) {
            ask(CLOSED).stream()
                    .filter(object -> object.startsWith("SCHEMA") || privileges.contains("INSERT"))
                    .forEach(object -> statements.add("GRANT USAGE ON " + object + " TO " + role));
        }
        return statements;
    }

    List<String> revoke(List<String> privileges) throws SQLException {
        List<String> present = privileges.stream().filter(held()::contains).toList();
        return present.isEmpty()
                ? List.of()
                : List.of("REVOKE " + String.join(", ", present) + " ON " + table.name() + " FROM " + role);
    }

    /** Other tables may need the same schema or sequence, so these grants go only together with the role. */
    List<String> revokeSurroundings() throws SQLException {
        return ask(OPENED).stream()
                .map(object -> "REVOKE USAGE ON " + object + " FROM " + role)
                .toList();
    }

    /** Returns the ids of the objects on which the role has nothing but what {@link #grant} gives. */
    List<String> revocableObjects() throws SQLException {
        List<String> ids = new ArrayList<>(ask(ONLY_OPENED));
        if (ALL.containsAll(held())) {
            ids.add(Long.toString(table.oid()));
        }
        return ids;
    }

    private List<String> ask(String query) throws SQLException {
        return Queries.column(connection, query, Long.toString(table.oid()), role);
    }
}
