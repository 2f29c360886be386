package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.table.entries.SharedTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds rows on one shard that throughline.yaml no longer leads to. Adding, changing or removing a pattern can give an existing map
 * another table, and the map would then seem empty.
 *
 * @param refusals why no member or resilient client may start with this file
 * @param warnings rows that the user may have left behind on purpose
 */
record StrandedRows(List<String> refusals, List<String> warnings) {

    /** Every table that sql/map has made and this role can read, and whether a pattern's maps share it. */
    private static final String TABLES = """
            SELECT nspname, EXISTS (
                SELECT FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
                WHERE indrelid = entries.oid AND indisprimary AND attname = 'map')
            FROM pg_class AS entries JOIN pg_namespace AS schema ON schema.oid = relnamespace
            WHERE relname = 'entries'
              AND has_schema_privilege(schema.oid, 'USAGE') AND has_table_privilege(entries.oid, 'SELECT')
              AND EXISTS (SELECT FROM pg_class WHERE relnamespace = schema.oid AND relname = ?)
            ORDER BY nspname""";

    private static final int NAMED_MAPS = 5;

    static StrandedRows on(Connection connection, GridConfig config) throws SQLException {
        StrandedRows found = new StrandedRows(new ArrayList<>(), new ArrayList<>());
        for (Map.Entry<String, Boolean> table : tables(connection).entrySet()) {
            String schema = table.getKey();
            boolean shared = table.getValue();
            Optional<GridMapConfig> user = config.tables().stream()
                    .filter(map -> map.schema().equals(schema))
                    .findFirst();
            if (user.isPresent() && user.get().sharesTable() != shared) {
                found.refusals.add(user.get().table() + " was made for " + (shared ? "a pattern" : "a single map")
                        + ", so " + user.get().setting() + " cannot use it. Give it another schema in "
                        + config.file());
            } else if (shared) {
                found.checkShared(connection, new SharedTable(schema), config);
            } else if (user.isEmpty() && !config.patterns().isEmpty()) {
                found.checkUnused(connection, schema, config);
            }
        }
        return found;
    }

    private static Map<String, Boolean> tables(Connection connection) throws SQLException {
        return Queries.prepared(connection, TABLES, GridTables.HISTORY).byName(row -> row.getBoolean(2));
    }

    private void checkShared(Connection connection, SharedTable table, GridConfig config) throws SQLException {
        List<String> moved = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        for (String name : table.maps(connection)) {
            Optional<GridMapConfig> map = config.map(name);
            if (map.isEmpty()) {
                dropped.add("'" + name + "'");
            } else if (!map.get().schema().equals(table.schema())) {
                moved.add("'" + name + "' (now " + map.get().setting() + ")");
            }
        }
        if (!moved.isEmpty()) {
            refusals.add(table.name() + " has rows of maps that " + config.file() + " now stores in another table,"
                    + " where they would seem empty: " + some(moved) + ". Undo that change, or move the rows"
                    + " (docs/guides/clients.md, \"Changing the patterns\")");
        }
        if (!dropped.isEmpty()) {
            warnings.add(table.name() + " has rows of maps that " + config.file() + " no longer writes through: "
                    + some(dropped) + ". Declare their pattern again, or delete the rows");
        }
    }

    /** A single map's table does not record the map's name. It is the schema's name unless the file gave the map another schema. */
    private void checkUnused(Connection connection, String schema, GridConfig config) throws SQLException {
        String table = "\"" + schema.replace("\"", "\"\"") + "\".entries";
        if (!Queries.plain(connection, "SELECT FROM " + table + " WHERE value IS NOT NULL LIMIT 1")
                .hasRows()) {
            return;
        }
        String unused = table + " has rows, but no map in " + config.file() + " uses it. ";
        String wayOut = " Declare the map by its name again, or move the rows and drop the schema"
                + " (docs/guides/clients.md, \"Changing the patterns\")";
        config.map(schema)
                .filter(GridMapConfig::sharesTable)
                .ifPresentOrElse(
                        map -> refusals.add(unused + "Map '" + schema + "' would seem empty, because " + map.setting()
                                + " stores it in another table." + wayOut),
                        () -> warnings.add(unused + "If a pattern now takes their map, it seems empty." + wayOut));
    }

    private static String some(List<String> maps) {
        return maps.size() <= NAMED_MAPS
                ? String.join(", ", maps)
                : String.join(", ", maps.subList(0, NAMED_MAPS)) + " and " + (maps.size() - NAMED_MAPS) + " more";
    }
}
