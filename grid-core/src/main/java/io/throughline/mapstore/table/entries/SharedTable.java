package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.table.ServedRows;
import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The table {@code entries} of a pattern, which holds many maps. Its primary key is the map's name and the key. */
public record SharedTable(String schema) {

    /** A map's rows are counted up to this number. Beyond it, they are estimated. */
    static final int COUNTED_ROWS = 50_000;

    /** Jumps through the primary key from each map to the next, so its cost does not grow with the maps' sizes. */
    private static final String MAPS = """
            WITH RECURSIVE found (map) AS (
                (SELECT map FROM %1$s WHERE value IS NOT NULL AND %2$s ORDER BY map LIMIT 1)
                UNION ALL
                SELECT (SELECT map FROM %1$s WHERE map > found.map AND value IS NOT NULL AND %2$s ORDER BY map LIMIT 1)
                FROM found WHERE found.map IS NOT NULL)
            SELECT map FROM found WHERE map IS NOT NULL""";

    /** ANALYZE records which share of the rows each of the largest maps has. */
    private static final String ROWS = """
            SELECT CASE WHEN count(*) < %2$s THEN count(*) ELSE greatest(count(*), (
                SELECT reltuples * most_common_freqs[array_position(most_common_vals::text::text[], ?)]
                FROM pg_stats, pg_class
                WHERE schemaname = ? AND tablename = 'entries' AND attname = 'map' AND pg_class.oid = ?::regclass
                LIMIT 1)::bigint) END
            FROM (SELECT FROM %1$s WHERE map = ? LIMIT %2$s) AS first""";

    /** Returns the name of the table as it stands in SQL. */
    public String name() {
        return "\"" + schema.replace("\"", "\"\"") + "\".entries";
    }

    /** Returns the names of the maps that have at least one entry on this shard, in order. */
    public List<String> maps(Connection connection) throws SQLException {
        List<String> maps = new ArrayList<>();
        try (PreparedStatement statement =
                        connection.prepareStatement(MAPS.formatted(name(), ServedRows.condition(connection)));
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                maps.add(rows.getString(1));
            }
        }
        return maps;
    }

    long estimatedRows(Connection connection, String map) throws SQLException {
        Sql sql = Sql.of(ROWS.formatted(name(), COUNTED_ROWS))
                .with(map)
                .with(schema)
                .with(name())
                .with(map);
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }
}
