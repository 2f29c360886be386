package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.ServedRows;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that renews the rows that were read, and completes those of a plain map. It changes no value and can be repeated, so it needs neither a writer's lock nor a
 * standby's acknowledgement.
 */
record EntriesLifetimes(EntriesLayout layout, String declaredMap) implements Table.Lifetimes {

    private static final int ROWS_EACH_STEP = 1_000;

    /** The statements of one round trip share a transaction, with which these settings end. A locked table must not hold up the others. */
    private static final String NO_WAITING =
            "SELECT set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '100ms', true)";

    /** The entry was alive when it was read, so this applies even if the row has expired since. */
    private static final String RENEW = """
            WITH idle AS MATERIALIZED (
                SELECT number, place FROM unnest(<<?::text[], >>?::{key}[]) WITH ORDINALITY AS wanted (<<wanted_map, >>wanted_key, number),
                LATERAL (SELECT ctid AS place, %3$s AND value IS NOT NULL AS renewable
                         FROM {table} WHERE <<map = wanted_map AND >>key = wanted_key OFFSET 0) AS entry
                WHERE renewable AND %2$s),
            free AS MATERIALIZED (
                SELECT ctid AS place FROM {table} WHERE ctid = ANY (ARRAY(SELECT place FROM idle)) FOR NO KEY UPDATE SKIP LOCKED),
            renewed AS (UPDATE {table} SET %1$s WHERE ctid = ANY (ARRAY(TABLE free)))
            SELECT number FROM idle WHERE place NOT IN (TABLE free)
            UNION ALL SELECT 0 WHERE NOT (%2$s)""";

    /** A row that has moved away must not pass for one that was deleted. */
    private static final String HOLD =
            "SELECT count(throughline.hold_partition(partition)) FROM unnest(?) AS partition";

    private static final String INCOMPLETE = "SELECT ctid::text, (SELECT " + ServedRows.SHARDS_ARE_FIXED
            + ")<<, map>> FROM {table} WHERE max_idle_ms IS NULL AND partition = ANY (?)<< AND map <> ALL (?)>> LIMIT "
            + ROWS_EACH_STEP;

    /**
     * An end that SQL has set becomes the time to live. Nobody knows when the row was last read, so its idle time begins now.
     * {@code num_nulls} hides the index of the incomplete rows, through which each step would read them all.
     */
    private static final String COMPLETE = """
            UPDATE {table} SET (ttl_ms, max_idle_ms, expires_at) = (
                SELECT ttl, idle, CASE WHEN value IS NOT NULL THEN least(expires_at, %s) END
                FROM (SELECT CASE WHEN ttl_ms IS NOT NULL THEN ttl_ms
                                  WHEN expires_at IS NULL THEN ?
                                  WHEN isfinite(expires_at) THEN greatest(1, ceil(extract(epoch FROM expires_at - ttl_start) * 1000))::bigint
                                  ELSE 0 END, ?::bigint) AS given (ttl, idle))
            WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM {table} WHERE ctid = ANY (?::tid[]) AND num_nulls(max_idle_ms) = 1<< AND (map = ?) IS TRUE>> AND %s FOR NO KEY UPDATE SKIP LOCKED))""";

    private static final String LEAVE_INCOMPLETE = """
            UPDATE {table} AS row SET ttl_ms = nullif(ttl_ms, 0), max_idle_ms = NULL
            FROM unnest(<<?::text[], >>?::{key}[]) AS batch (<<map, >>key)
            WHERE {row_of_batch} AND %s""".formatted(SqlTerms.MAY_WRITE);

    @Override
    public Sql leaveIncomplete(List<RowWrite> rows) {
        return layout.withKeysOf(Sql.of(layout.fill(LEAVE_INCOMPLETE)), rows);
    }

    @Override
    public List<RowAddress> renew(Connection connection, List<RowAddress> rows) throws SQLException {
        List<Integer> locked = renew(connection, rows, Sql.of(NO_WAITING), ServedRows.SHARDS_ARE_FIXED);
        if (locked.contains(0)) {
            Sql hold = Sql.of(NO_WAITING, HOLD)
                    .withArray(
                            "int4",
                            rows.stream().map(RowAddress::partition).distinct().toArray(Integer[]::new));
            locked = renew(connection, rows, hold, ServedRows.ALL);
        }
        return locked.stream().map(number -> rows.get(number - 1)).toList();
    }

    /** Returns the positions of the locked rows, counted from 1. If the condition is false, it renews nothing and returns 0. */
    private List<Integer> renew(Connection connection, List<RowAddress> rows, Sql before, String condition)
            throws SQLException {
        String text = layout.plain()
                ? RENEW.formatted(
                        "expires_at = " + EntriesLayout.endIfUsedNow("ttl_start", "ttl_ms", "max_idle_ms"),
                        condition,
                        "max_idle_ms > 0")
                : RENEW.formatted(OwnLifetime.RENEW, condition, OwnLifetime.IDLES);
        Sql sql = layout.withKeysOf(
                Sql.of(layout.fill(text)),
                rows.stream().map(row -> new RowWrite(row, null, null)).toList());
        List<Integer> locked = new ArrayList<>();
        try (PreparedStatement statement = Sql.of().then(before).then(sql).prepare(connection)) {
            statement.execute();
            before.skipToLastResult(statement);
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    locked.add(result.getInt(1));
                }
            }
        }
        return locked;
    }

    @Override
    public boolean complete(
            Connection connection,
            Collection<Integer> partitions,
            Set<String> leftOut,
            Function<String, @Nullable Lifetime> ofMap)
            throws SQLException {
        if (layout.map() == null && leftOut.contains(declaredMap)) {
            return false;
        }
        Incomplete incomplete = incomplete(connection, partitions, leftOut);
        String served = incomplete.shardsAreFixed() ? ServedRows.SHARDS_ARE_FIXED : ServedRows.BY_ROUTES;
        int completed = 0;
        for (Map.Entry<String, List<String>> map : incomplete.places().entrySet()) {
            Lifetime lifetime = ofMap.apply(map.getKey());
            if (lifetime == null) {
                continue;
            }
            Sql sql = Sql.of(
                            NO_WAITING,
                            layout.fill(
                                    COMPLETE.formatted(EntriesLayout.endIfUsedNow("ttl_start", "ttl", "idle"), served)))
                    .with(lifetime.ttlMillis())
                    .with(lifetime.maxIdleMillis())
                    .withArray("text", map.getValue().toArray(String[]::new));
            if (layout.map() != null) {
                sql.with(map.getKey());
            }
            try (PreparedStatement statement = sql.prepare(connection)) {
                completed += run(statement).getUpdateCount();
            }
        }
        return completed > ROWS_EACH_STEP / 2;
    }

    /** @param places the physical places of rows, by their maps */
    private record Incomplete(Map<String, List<String>> places, boolean shardsAreFixed) {}

    private Incomplete incomplete(Connection connection, Collection<Integer> partitions, Set<String> leftOut)
            throws SQLException {
        Sql sql = Sql.of(NO_WAITING, layout.fill(INCOMPLETE)).withArray("int4", partitions.toArray(Integer[]::new));
        if (layout.map() != null) {
            sql.withArray("text", leftOut.toArray(String[]::new));
        }
        Map<String, List<String>> places = new HashMap<>();
        boolean fixed = false;
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet rows = run(statement).getResultSet()) {
            while (rows.next()) {
                places.computeIfAbsent(layout.map() == null ? declaredMap : rows.getString(3), map -> new ArrayList<>())
                        .add(rows.getString(1));
                fixed = rows.getBoolean(2);
            }
        }
        return new Incomplete(places, fixed);
    }

    /** Runs a round trip, and skips the result of {@link #NO_WAITING}. */
    private static PreparedStatement run(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        return statement;
    }
}
