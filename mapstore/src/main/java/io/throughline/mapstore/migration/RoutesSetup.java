package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.schema.SqlFiles;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Gives one shard the tables of sql/routes, and its first routes. */
public final class RoutesSetup {

    /** The last script locks the writers, so nothing slow may follow it. */
    static final List<String> SCRIPTS = List.of("routes/move.sql", "routes/enabled.sql", "routes/routes.sql");

    private RoutesSetup() {}

    /** The caller has begun a transaction as the owner of the tables, and commits it. */
    public static void install(Connection owner, GridConfig config, String shard, Placement first) throws SQLException {
        String member = config.database().credentials().user().replace("\"", "\"\"");
        for (String script : SCRIPTS) {
            Queries.execute(owner, SqlFiles.script(script, Map.of("member_role", member)));
        }
        RoutesTable.prepare(owner, shard, first);
        RoutesTable.adopt(owner, first);
        Queries.column(
                owner,
                "UPDATE throughline.grid SET shard = ?, made_at = coalesce(made_at, now()) RETURNING shard",
                shard + RoutesTable.UPGRADE_NOTICE);
    }

    /** Since {@link #install}, the members may have got another role. */
    static void afterMigration(Connection owner, GridConfig config) throws SQLException {
        String member = TableShape.quoted(config.database().credentials().user());
        // The answer is null on a shard without routes.
        if (Queries.holds(
                owner,
                "SELECT has_function_privilege(to_regrole(?), to_regproc('throughline.adopt_routes'), 'EXECUTE') IS FALSE",
                member)) {
            Queries.execute(owner, "GRANT EXECUTE ON FUNCTION throughline.adopt_routes TO " + member);
        }
    }

    /** Records that every shard has routes, and that no resilient client has a session from before that. */
    public static void markComplete(Connection owner) throws SQLException {
        Queries.execute(
                owner,
                "INSERT INTO throughline.resharding VALUES (true) ON CONFLICT (enabled) DO UPDATE SET enabled = true");
    }

    /** Tells whether {@code shards enable} has finished. The routes may change only if every shard says so. */
    public static boolean isComplete(Connection connection) throws SQLException {
        return Queries.holds(connection, "SELECT to_regclass('throughline.resharding') IS NOT NULL")
                && Queries.holds(connection, "SELECT EXISTS (SELECT FROM throughline.resharding)");
    }
}
