package io.throughline.admin.inspection;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Finds the roles whose {@code pg_dump} fails only because of the grid's tables, and the grants that repair it. {@code
 * PreparationStep.DUMPS} prevents this for a new grid.
 */
final class DumpRights {

    /**
     * The grid's schemas are found by their owner, because a dump also reads those of maps that are no longer configured. The grants only
     * allow reading, and work for a role with NOINHERIT too.
     */
    private static final String LOCKED_OUT = """
            WITH grid AS (SELECT relowner AS owner FROM pg_class
                          WHERE relnamespace = to_regnamespace('throughline') AND relname = 'grid'),
                 dumped AS MATERIALIZED (
                     SELECT pg_class.oid, relnamespace, relowner = owner AS ours
                     FROM grid, pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
                     WHERE relkind IN ('r', 'p', 'S') AND nspname !~ '^(pg_|information_schema$)'
                       AND NOT EXISTS (SELECT FROM pg_depend
                                       WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e'))
            SELECT quote_ident(rolname), owner::regrole, closed.schemas, reader.oid = datdba OR rolcreaterole AND has_theirs
            FROM grid, pg_database, pg_roles AS reader,
                 LATERAL (SELECT EXISTS (SELECT FROM dumped WHERE NOT ours)) AS database (has_theirs),
                 LATERAL (SELECT string_agg(DISTINCT relnamespace::regnamespace::text, ', '), bool_and(ours) FROM dumped
                          WHERE NOT (has_schema_privilege(reader.oid, relnamespace, 'USAGE')
                                     AND has_table_privilege(reader.oid, dumped.oid, 'SELECT'))) AS closed (schemas, only_ours)
            WHERE datname = current_database() AND closed.only_ours
              AND (reader.oid = datdba
                   OR rolcanlogin AND rolname <> current_user
                   AND (rolcreaterole OR has_theirs AND pg_has_role(reader.oid, to_regrole(quote_ident(?)), 'USAGE') IS NOT TRUE)
                      AND has_database_privilege(reader.oid, pg_database.oid, 'CONNECT'))
            ORDER BY rolname""";

    private static final String GRANTS =
            "GRANT %2$s TO CURRENT_USER; SET ROLE %2$s; GRANT USAGE ON SCHEMA %3$s TO %1$s;"
                    + " GRANT SELECT ON ALL TABLES IN SCHEMA %3$s TO %1$s; GRANT SELECT ON ALL SEQUENCES IN SCHEMA %3$s TO %1$s;"
                    + " ALTER DEFAULT PRIVILEGES GRANT USAGE ON SCHEMAS TO %1$s; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO %1$s;"
                    + " ALTER DEFAULT PRIVILEGES GRANT SELECT ON SEQUENCES TO %1$s; RESET ROLE;";

    private DumpRights() {}

    /** Any role other than the database's owner or an administrator may be an application's, so it only gets a remark. The grid's users get none. */
    static List<Finding> check(Connection member, String usersGroup, String where) throws SQLException {
        return Queries.prepared(member, LOCKED_OUT, usersGroup).list(row -> {
            String role = row.getString(1);
            return new Finding(
                    row.getBoolean(4) ? Level.BREAKS_PROMISE : Level.FINE,
                    where,
                    "dumps",
                    "pg_dump fails for the role " + role + ", which can read all tables but the grid's."
                            + " To let it dump this database, run there as the administrator: "
                            + GRANTS.formatted(role, row.getString(2), row.getString(3)));
        });
    }
}
