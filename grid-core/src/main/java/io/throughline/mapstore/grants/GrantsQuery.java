package io.throughline.mapstore.grants;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.config.UserTableConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the grid's users and their grants from one shard's catalog, which every role may read. Stateless. */
public final class GrantsQuery {

    /**
     * {@code pg_has_role} is true for every superuser, so membership must also be on record. Otherwise a member would let anybody guess a
     * superuser's password, past the addresses of pg_hba.conf. Tables are found by a join, because {@code to_regclass} fails for the whole
     * query if one schema is forbidden. The test for policies follows PostgreSQL's {@code check_enable_rls}. Grants on columns
     * count if they cover all that the map shows.
     */
    private static final String SQL = """
            WITH RECURSIVE admitted (id) AS (
                SELECT oid FROM pg_catalog.pg_roles WHERE rolname = ?::name
                UNION
                SELECT member FROM pg_catalog.pg_auth_members JOIN admitted ON roleid = id
            ), belongs (id, role) AS (
                SELECT id, id FROM admitted
                UNION
                SELECT id, roleid FROM pg_catalog.pg_auth_members JOIN belongs ON member = role
            ), users AS MATERIALIZED (
                SELECT id, rolname, rolsuper OR rolbypassrls AS bypasses, array_agg(pg_get_userbyid(role)::text) AS roles
                FROM belongs JOIN pg_catalog.pg_roles ON oid = id
                WHERE rolcanlogin AND coalesce(rolvaliduntil > now(), true)
                  AND has_database_privilege(id, current_database(), 'CONNECT') AND pg_has_role(id, role, 'USAGE')
                GROUP BY 1, 2, 3
            ), tables AS MATERIALIZED (
                SELECT declared, pg_class.oid AS relation, relnamespace, relowner, relrowsecurity, relforcerowsecurity,
                       ARRAY(SELECT attnum FROM pg_catalog.pg_attribute
                             WHERE attrelid = pg_class.oid AND attname::text = ANY (columns::text[])) AS shown
                FROM unnest(?::text[], ?::text[], ?::text[]) AS given (declared, name, columns)
                LEFT JOIN pg_catalog.pg_namespace ON nspname = (parse_ident(name))[1]::name
                LEFT JOIN pg_catalog.pg_class ON relnamespace = pg_namespace.oid AND relname = (parse_ident(name))[2]::name
            )
            SELECT rolname, roles, declared, ARRAY(
                SELECT privilege FROM unnest('{SELECT, INSERT, UPDATE, DELETE, TRUNCATE}'::text[]) AS privilege
                WHERE has_table_privilege(id, relation, privilege) OR CASE WHEN privilege NOT IN ('DELETE', 'TRUNCATE')
                    THEN (SELECT bool_and(has_column_privilege(id, relation, number, privilege)) FROM unnest(shown) AS number) END
                UNION ALL
                SELECT '%s' WHERE has_schema_privilege(id, relnamespace, 'USAGE')
                UNION ALL
                SELECT '%s' WHERE relrowsecurity IS NOT TRUE OR bypasses OR NOT relforcerowsecurity AND pg_has_role(id, relowner, 'USAGE'))
            FROM users LEFT JOIN tables ON true""".formatted(Grants.SCHEMA_USAGE, Grants.ALL_ROWS);

    private GrantsQuery() {}

    /** Returns the grants of each role that may log in, by its name. */
    public static Map<String, Grants> run(Connection connection, GridConfig grid, String shard) throws SQLException {
        String group = UserGroup.USERS.role(grid.database().credentials().user());
        List<GridMapConfig> tables = grid.tables().stream()
                .filter(map -> map.isOn(shard) && isLookedUp(map))
                .toList();
        Map<String, String> closed = CallerDependence.find(connection, tables);
        List<String> columns = new ArrayList<>();
        for (GridMapConfig map : tables) {
            columns.add(String.valueOf(
                    connection.createArrayOf("text", MapColumns.shown(map).toArray())));
        }
        Map<String, Grants> users = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement(SQL)) {
            query.setString(1, group);
            query.setObject(2, tables.stream().map(GridMapConfig::declaredAs).toArray(String[]::new));
            query.setObject(3, tables.stream().map(GridMapConfig::table).toArray(String[]::new));
            query.setObject(4, columns.toArray(String[]::new));
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    Set<String> roles = texts(rows, 2);
                    Grants grants = users.computeIfAbsent(
                            rows.getString(1), user -> new Grants(roles, new HashMap<>(), closed));
                    if (rows.getString(3) != null) {
                        grants.privileges().put(rows.getString(3), texts(rows, 4));
                    }
                }
            }
        }
        users.values().removeIf(grants -> !grants.roles().contains(group));
        return users;
    }

    /** A user's table has no full name while its map is out of service. */
    public static boolean isLookedUp(GridMapConfig map) {
        UserTableConfig table = map.userTable();
        return table == null || table.shape() != null;
    }

    private static Set<String> texts(ResultSet row, int column) throws SQLException {
        return Set.of((String[]) row.getArray(column).getArray());
    }
}
