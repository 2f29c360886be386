package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Routes;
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

    private static final String REFUSES_EARLIER_COMMANDS =
            "SELECT EXISTS (SELECT FROM pg_statistic_ext WHERE stxname = 'upgrade_this_program' AND stxnamespace = to_regnamespace(?))";

    private RoutesSetup() {}

    /** The caller has begun a transaction as the owner of the tables, and commits it. */
    public static void install(Connection owner, GridConfig config, String shard, Placement first) throws SQLException {
        refuseEarlierCommands(owner);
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
        Queries.column(
                owner,
                "INSERT INTO throughline.shard_map VALUES (?, ?::integer, '{}') ON CONFLICT DO NOTHING RETURNING shard",
                Routes.MOVES_NOTICE,
                String.valueOf(config.partitions()));
    }

    /** Since {@link #install}, the grid may have got new maps, and the members another role. */
    static void afterMigration(Connection owner, GridConfig config) throws SQLException {
        if (Queries.holds(owner, "SELECT to_regproc('throughline.adopt_routes') IS NOT NULL")) {
            refuseEarlierCommands(owner);
            grantToMembers(owner, config);
        }
    }

    private static void refuseEarlierCommands(Connection owner) throws SQLException {
        for (String name : OwnedGrid.mapSchemas(owner)) {
            String schema = TableShape.quoted(name);
            if (!Queries.holds(owner, REFUSES_EARLIER_COMMANDS, schema)) {
                Queries.execute(owner, SqlFiles.script("routes/earlier_commands.sql", Map.of("schema", schema)));
            }
        }
    }

    private static void grantToMembers(Connection owner, GridConfig config) throws SQLException {
        String member = TableShape.quoted(config.database().credentials().user());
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
