package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What every user needs in the grid's schemas beside a map's table. Each migration of a secure grid adds what is missing. */
public final class GroupGrants {

    private static final String OWNER = "SELECT nspowner::regrole FROM pg_namespace WHERE nspname = 'throughline'";

    /** The key of a guard cannot be updated, so no guard can be moved to another table. */
    private static final String ON_GUARDS =
            "GRANT SELECT, INSERT, UPDATE (not_before, attempts, admitted, written_at) ON throughline.own_row_guard TO ";

    /** Up to release 0.6.0, {@code may_guard} knew only grants on whole tables. */
    private static final String GUARDS_MISSING = """
            SELECT guards IS NOT NULL AND (has_table_privilege(to_regrole(?), to_regclass('throughline.own_row_guard'), 'INSERT')
                AND EXISTS (SELECT FROM pg_proc WHERE oid = to_regproc('throughline.may_guard') AND prosrc LIKE '%has_column_privilege%')
                AND EXISTS (SELECT FROM pg_trigger WHERE tgrelid = guards AND tgname = 'check_guard' AND tgenabled <> 'D')) IS NOT TRUE
            FROM to_regclass('throughline.row_guard') AS guards""";

    /**
     * A function of the change feed runs as its owner, so a user must not put it on a table of its own. The owner of a partitioned table
     * needs it for each new partition. The two functions that stay public run in every write to a map's table.
     */
    private static final String GRANTS = """
            WITH given (users, schemas) AS (VALUES (?, string_to_array(?, ','))),
            functions AS (SELECT * FROM pg_proc WHERE pronamespace = to_regnamespace('throughline'))
            SELECT format('GRANT USAGE ON SCHEMA %I TO %s', nspname, users) FROM given, pg_namespace
            WHERE (nspname = 'throughline' OR nspname = ANY (schemas)) AND has_schema_privilege(to_regrole(users), oid, 'USAGE') IS NOT TRUE
            UNION ALL
            SELECT format('GRANT SELECT ON throughline.%I TO %s', relname, users) FROM given, pg_class
            WHERE relnamespace = to_regnamespace('throughline')
              AND relname IN ('grid', 'shard_map', 'compact_schema', 'intercepted_map', 'writable_schema')
              AND has_table_privilege(to_regrole(users), oid, 'SELECT') IS NOT TRUE
            UNION ALL
            SELECT format('GRANT SELECT, INSERT, UPDATE, DELETE ON throughline.%I TO %s', relname, users) FROM given, pg_class
            WHERE relnamespace = to_regnamespace('throughline') AND relname IN ('own_eviction_intent', 'own_cleared_cache')
              AND has_table_privilege(to_regrole(users), oid, 'DELETE') IS NOT TRUE
            UNION ALL
            SELECT format('GRANT EXECUTE ON FUNCTION throughline.%I TO %s', proname, users) FROM given, functions
            WHERE proname IN ('refuse_new_key', 'may_guard', 'wal_senders', 'taken_attempts', 'is_unserved_since_restore')
              AND has_function_privilege(to_regrole(users), oid, 'EXECUTE') IS NOT TRUE
            UNION ALL
            SELECT format('REVOKE EXECUTE ON FUNCTION throughline.%I FROM PUBLIC', proname) FROM functions
            WHERE prosecdef AND proname NOT IN ('hold_partition', 'require_departure') AND has_function_privilege('public', oid, 'EXECUTE')
            UNION ALL
            SELECT DISTINCT format('GRANT EXECUTE ON FUNCTION throughline.%I TO %s', proname, relowner::regrole)
            FROM functions JOIN pg_trigger ON tgfoid = functions.oid JOIN pg_class ON pg_class.oid = tgrelid
            WHERE relkind = 'p' AND NOT EXISTS (SELECT FROM aclexplode(proacl) WHERE grantee = relowner)""";

    private static final String GROUP_OF_ANOTHER_ROLE = """
            SELECT left(rolname, -length('_users')) FROM pg_class, aclexplode(relacl) JOIN pg_roles ON pg_roles.oid = grantee
            WHERE pg_class.oid = to_regclass('throughline.grid') AND rolname ~ '_users$' AND to_regrole(?) IS NULL
              AND to_regrole(quote_ident(left(rolname, -length('_users')) || '_admins')) IS NOT NULL""";

    private GroupGrants() {}

    /** A member whose role has changed would become ready and admit nobody, so a rolling restart would lock all users out. */
    static List<String> strandedUsers(Connection connection, GridConfig config) throws SQLException {
        return config.security() == null
                ? List.of()
                : Queries.column(connection, GROUP_OF_ANOTHER_ROLE, users(config)).stream()
                        .map(role -> "the grid's users are in the groups of the role " + role
                                + ", so nobody could log in with another database.user in " + config.file() + ". Keep "
                                + role + ", and change its password in place")
                        .toList();
    }

    /** Returns statements for one transaction. The group need not exist yet. */
    public static List<String> missing(Connection connection, GridConfig config) throws SQLException {
        List<String> owner = Queries.column(connection, OWNER);
        if (owner.isEmpty()) {
            return List.of();
        }
        String users = users(config);
        List<String> statements = new ArrayList<>();
        if (Queries.holds(connection, GUARDS_MISSING, users)) {
            statements.add(script("own_row_guard"));
            statements.add(ON_GUARDS + users);
            statements.add("GRANT EXECUTE ON FUNCTION throughline.may_guard TO " + users);
        }
        if (config.durability() == Durability.STANDBYS
                && Queries.holds(connection, "SELECT to_regproc('throughline.wal_senders') IS NULL")) {
            statements.add(script("wal_senders"));
            statements.add("REVOKE EXECUTE ON FUNCTION throughline.wal_senders FROM PUBLIC");
            statements.add("GRANT EXECUTE ON FUNCTION throughline.wal_senders TO " + users);
        }
        String schemas =
                config.createdTables().stream().map(GridMapConfig::schema).collect(Collectors.joining(","));
        statements.addAll(Queries.column(connection, GRANTS, users, schemas));
        if (!statements.isEmpty()) {
            // What is created must belong to the owner of the tables, and not to the administrator.
            statements.add(0, "SET LOCAL ROLE " + owner.get(0));
            statements.add("RESET ROLE");
        }
        return statements;
    }

    /** Returns the script that a migration must run, if any. */
    public static Optional<String> forMigration(Connection owner, GridConfig config) throws SQLException {
        if (config.security() == null || Queries.holds(owner, "SELECT to_regrole(?) IS NULL", users(config))) {
            return Optional.empty();
        }
        List<String> statements = missing(owner, config);
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of("BEGIN;\n" + String.join(";\n", statements) + ";\nCOMMIT;");
    }

    private static String users(GridConfig config) {
        return TableShape.quoted(
                UserGroup.USERS.role(config.database().credentials().user()));
    }

    private static String script(String name) {
        return SqlFiles.script("users/" + name + ".sql", Map.of()).replaceFirst(";\\s*$", "");
    }
}
