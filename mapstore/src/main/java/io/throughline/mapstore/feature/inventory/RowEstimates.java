package io.throughline.mapstore.feature.inventory;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.table.ServedRows;
import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Estimates the rows of the maps in one table, at a cost that does not grow with the maps' sizes. Stateless. */
final class RowEstimates {

    private static final int ANSWER_SECONDS = 5;

    /**
     * The count of live rows follows the writes within seconds. A crash or a failover resets it, so the planner's figure stands in until
     * the next ANALYZE. A partitioned table has its rows in its partitions.
     */
    private static final String TOTAL = """
            SELECT sum(CASE WHEN pg_stat_get_analyze_count(oid) + pg_stat_get_autoanalyze_count(oid) > 0
                            THEN pg_stat_get_live_tuples(oid)
                            ELSE greatest(pg_stat_get_live_tuples(oid), reltuples::bigint) END)::bigint, %s
            FROM pg_class
            WHERE relkind IN ('r', 'm')
              AND oid IN (SELECT to_regclass(?) UNION SELECT relid FROM pg_partition_tree(to_regclass(?)))""".formatted(ServedRows.SHARDS_ARE_FIXED);

    /**
     * Jumps through the primary key from each map to the next, and reads each map's first rows: the more maps, the fewer rows. The range
     * and the order keep the planner on the index, where an equality would let it search the table for a map that it believes common.
     */
    private static final String SAMPLES = """
            WITH RECURSIVE found (map) AS (
                SELECT min(map) FROM %1$s
                UNION ALL
                SELECT (SELECT min(map) FROM %1$s WHERE map > found.map) FROM found WHERE found.map IS NOT NULL),
            maps AS (SELECT map FROM found WHERE map IS NOT NULL LIMIT 20000),
            bound AS (SELECT greatest(5, least(1000, 50000 / (count(*) + 1))) AS most FROM maps),
            shares AS (
                SELECT unnest(most_common_vals::text::text[]) COLLATE "C" AS map, unnest(most_common_freqs) AS share
                FROM pg_stats WHERE schemaname = ? AND tablename = 'entries' AND attname = 'map')
            SELECT maps.map, seen, live, seen < most, coalesce(share, 0)
            FROM maps LEFT JOIN shares USING (map), bound, LATERAL (
                SELECT count(*) AS seen, count(*) FILTER (WHERE has_value) AS live
                FROM (SELECT value IS NOT NULL AND %2$s AS has_value FROM %1$s AS entry
                      WHERE entry.map BETWEEN maps.map AND maps.map ORDER BY entry.map LIMIT most) AS first) AS sample""";

    /** Finds which part of the rows are not the copies or leftovers of a move, from about 300 pages. */
    private static final String SERVED_PART = """
            SELECT coalesce(avg((%2$s)::int), 1) FROM %1$s
            TABLESAMPLE SYSTEM (least(100, 100.0 * 300 * 8192 / (pg_relation_size(?::regclass) + 1)))""";

    /**
     * The first rows of a pattern's map.
     *
     * @param live those of them that are no tombstones
     * @param whole whether the map has no further rows
     * @param share the map's share of the table at the last ANALYZE, or 0 if that has not recorded it
     */
    private record Sample(String map, long seen, long live, boolean whole, double share) {

        boolean hasSize() {
            return whole || share > 0;
        }

        double size(long total) {
            return whole ? seen : share * total;
        }
    }

    private RowEstimates() {}

    /** Returns the rows by the maps' names. A view or a table that has been dropped gives nothing. */
    static Map<String, Long> of(GridMapConfig table, Connection connection) throws SQLException {
        Long total;
        boolean fixed;
        try (PreparedStatement statement =
                        Sql.of(TOTAL).with(table.table()).with(table.table()).prepare(connection);
                ResultSet row = ask(statement)) {
            row.next();
            total = row.getObject(1, Long.class);
            fixed = table.hasUserTable() || row.getBoolean(2);
        }
        if (total == null) {
            return Map.of();
        }
        String served = fixed ? ServedRows.ALL : ServedRows.BY_ROUTES;
        double part = fixed ? 1 : servedPart(table, served, connection);
        return table.sharesTable()
                ? divide(total, part, samples(table, served, connection))
                : Map.of(table.name(), Math.round(part * total));
    }

    private static double servedPart(GridMapConfig table, String served, Connection connection) throws SQLException {
        try (PreparedStatement statement = Sql.of(SERVED_PART.formatted(table.table(), served))
                        .with(table.table())
                        .prepare(connection);
                ResultSet row = ask(statement)) {
            row.next();
            return row.getDouble(1);
        }
    }

    private static List<Sample> samples(GridMapConfig pattern, String served, Connection connection)
            throws SQLException {
        List<Sample> samples = new ArrayList<>();
        try (PreparedStatement statement = Sql.of(SAMPLES.formatted(pattern.table(), served))
                        .with(pattern.schema())
                        .prepare(connection);
                ResultSet rows = ask(statement)) {
            while (rows.next()) {
                samples.add(new Sample(
                        rows.getString(1), rows.getLong(2), rows.getLong(3), rows.getBoolean(4), rows.getDouble(5)));
            }
        }
        return samples;
    }

    private static ResultSet ask(PreparedStatement statement) throws SQLException {
        statement.setQueryTimeout(ANSWER_SECONDS);
        return statement.executeQuery();
    }

    /** The maps of unknown size share the rows that the others leave. */
    private static Map<String, Long> divide(long total, double servedPart, List<Sample> samples) {
        double left = total
                - samples.stream().mapToDouble(sample -> sample.size(total)).sum();
        long unknown = samples.stream().filter(sample -> !sample.hasSize()).count();
        Map<String, Long> rows = new HashMap<>();
        for (Sample sample : samples) {
            if (!sample.whole()) {
                rows.put(
                        sample.map(),
                        Math.round(servedPart
                                * Math.max(
                                        (double) sample.seen(),
                                        sample.hasSize() ? sample.size(total) : left / unknown)));
            } else if (sample.live() > 0) {
                rows.put(sample.map(), sample.live());
            }
        }
        return rows;
    }
}
