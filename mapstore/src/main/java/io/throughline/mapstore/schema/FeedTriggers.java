package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.table.ChangeNotes;
import io.throughline.mapstore.table.SqlTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates and removes the change feed of one shard. Its scripts leave no trace in Flyway's history, so a map can be switched either way. */
final class FeedTriggers {

    private static final String BODY_QUOTE = "$throughline$";

    /** The role may not exist yet. */
    private static final String MISSING_GRANTS = """
            WITH given (name, role, watched) AS (VALUES (?, to_regrole(quote_ident(?))::oid, ?::oid::regclass))
            SELECT format('GRANT USAGE ON SCHEMA %s TO %I', relnamespace::regnamespace, name) FROM given, pg_class
            WHERE oid = watched AND has_schema_privilege(role, relnamespace, 'USAGE') IS NOT TRUE
            UNION ALL SELECT format('GRANT TRIGGER ON %s TO %I', relation, name)
            FROM given, LATERAL (SELECT watched UNION SELECT relid FROM pg_partition_tree(watched)) AS part (relation)
            WHERE has_table_privilege(role, relation, 'TRIGGER') IS NOT TRUE""";

    private final GridConfig config;
    private final String shard;
    private final @Nullable Consumer<String> dryRun;

    /** @param dryRun takes the SQL instead of the shard, if it is given */
    FeedTriggers(GridConfig config, String shard, @Nullable Consumer<String> dryRun) {
        this.config = config;
        this.shard = shard;
        this.dryRun = dryRun;
    }

    /** Returns why some maps could not get their triggers. */
    List<String> create(Connection owner) throws SQLException {
        List<GridMapConfig> watched = config.tables().stream()
                .filter(map -> map.isWatched() && map.isOn(shard))
                .toList();
        if (watched.isEmpty()) {
            return List.of();
        }
        String role = TableShape.quoted(config.database().credentials().user());
        run(owner, SchemaHistory.script("feed/changes.sql", Map.of("member_role", role)));
        UserTables.Found found = UserTables.on(owner, config, UserTables.of(shard, watched));
        if (!found.faults().isEmpty()) {
            return found.faults();
        }
        List<String> reasons = new ArrayList<>();
        for (GridMapConfig declared : watched) {
            GridMapConfig map = found.maps().getOrDefault(declared.name(), declared);
            List<String> obstacles = obstacles(owner, map);
            if (obstacles.isEmpty() || dryRun != null) {
                run(owner, triggersOf(map));
            }
            obstacles.forEach(obstacle -> reasons.add(map.setting() + ": " + obstacle));
        }
        return reasons;
    }

    private static List<String> obstacles(Connection owner, GridMapConfig map) throws SQLException {
        if (!map.hasUserTable()) {
            return List.of();
        }
        if ((map.table() + ChangeNotes.keyColumn(map)).contains(BODY_QUOTE)) {
            return List.of("outside-writes: seen-at-once does not support a name that contains " + BODY_QUOTE);
        }
        List<String> grants = missingGrants(owner, map, owner.getMetaData().getUserName());
        return grants.isEmpty()
                ? List.of()
                : List.of("outside-writes: seen-at-once needs triggers on your table. Run as its owner: "
                        + String.join("; ", grants) + ";");
    }

    /** Returns the statements that let a role create the triggers on a user's table, which must have been looked up. */
    static List<String> missingGrants(Connection connection, GridMapConfig map, String role) throws SQLException {
        long oid = UserTableCatalog.read(
                        connection, TableName.parse(map.table()).orElseThrow())
                .orElseThrow()
                .relation()
                .oid();
        return Queries.column(connection, MISSING_GRANTS, role, role, Long.toString(oid));
    }

    private static String triggersOf(GridMapConfig map) {
        return SchemaHistory.script(
                "feed/triggers.sql",
                Map.of(
                        "function", ChangeNotes.function(map),
                        "table", SqlTerms.literal(map.table()),
                        "key", ChangeNotes.keyColumn(map),
                        "maps", map.sharesTable() ? "array_agg(row.map)" : "NULL",
                        "retention", Long.toString(ChangeNotes.RETENTION.toSeconds()),
                        "lock", ChangeNotes.LOCK,
                        "most_keys", Integer.toString(ChangeNotes.MOST_KEYS)));
    }

    void remove(Connection owner) throws SQLException {
        run(owner, SchemaHistory.script("feed/remove.sql", Map.of()));
    }

    private void run(Connection owner, String sql) throws SQLException {
        if (dryRun == null) {
            Queries.execute(owner, sql);
        } else {
            dryRun.accept(sql);
        }
    }
}
