package io.throughline.admin.users;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.grants.MapColumns;
import io.throughline.mapstore.schema.UserTableCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the users that can read or change a column in SQL although its map omits it, wherever their privilege comes from. */
record OmittedColumns(Connection connection, UserRoles roles, String shard) {

    /**
     * @param map with its shape
     * @param ours whether Throughline has made the role
     */
    record Reach(GridMapConfig map, String user, boolean ours, String columns) {

        String describe() {
            return TableShape.quoted(user) + " can read or change in SQL what map '" + map.name() + "' omits: "
                    + columns
                    + (ours
                            ? ". Run './grid users setup' once all members and resilient clients have this release. If that does not"
                                    + " help, the role owns the table, or has its privilege through PUBLIC, a group or another role's grant"
                            : ". Throughline did not make this role, and leaves its grants alone. To narrow them, run 'users revoke'"
                                    + " with --read " + map.name() + ", and add its rights again");
        }
    }

    /** Administrators are left out, because they inherit the members' role. */
    private static final String REACHED = """
            SELECT rolname, split_part(shobj_description(role.oid, 'pg_authid'), chr(10), 1) = ?, string_agg(omitted, ', ' ORDER BY omitted)
            FROM pg_roles AS role, unnest(?::text[]) AS omitted
            WHERE pg_has_role(role.oid, to_regrole(quote_ident(?)), 'USAGE') AND NOT pg_has_role(role.oid, to_regrole(quote_ident(?)), 'USAGE')
              AND rolcanlogin AND has_column_privilege(role.oid, ?::oid, omitted, 'SELECT, INSERT, UPDATE')
            GROUP BY role.oid, rolname ORDER BY rolname""";

    List<Reach> find() throws SQLException {
        List<Reach> found = new ArrayList<>();
        for (GridMapConfig map : maps()) {
            Optional<UserTableCatalog.Relation> table = TableRights.tableOf(connection, map);
            if (table.isPresent()) {
                String omitted = String.valueOf(
                        connection.createArrayOf("text", MapColumns.omitted(map).toArray()));
                found.addAll(Queries.prepared(
                                connection,
                                REACHED,
                                roles.mark(),
                                omitted,
                                roles.of(UserGroup.USERS),
                                roles.member(),
                                Long.toString(table.get().oid()))
                        .list(row -> new Reach(map, row.getString(1), row.getBoolean(2), row.getString(3))));
            }
        }
        return found;
    }

    /** Returns the shard's maps that are in service and omit a column, with their shapes. */
    List<GridMapConfig> maps() throws SQLException {
        return UsersCheck.withShapes(connection, roles.config(), shard).maps().stream()
                .filter(map -> map.isOn(shard) && !MapColumns.omitted(map).isEmpty())
                .toList();
    }
}
