package io.throughline.mapstore.table.entries;

import static io.throughline.mapstore.table.SqlTerms.MAY_WRITE;

import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The SQL that only a table with the column {@code expires_at} has. */
final class EntriesEnds implements Table.Ends {

    /**
     * An expired row becomes a tombstone, so it goes on refusing late attempts. A row that another session has locked is left for the
     * next purge. {@code coalesce} hides the index on {@code expires_at}, through which each batch could read all expired rows.
     * Each key gets its own search, because a join that was planned for a small table would go on reading all rows while it grows.
     */
    private static final String EXPIRE = """
            WITH expired AS MATERIALIZED (
                SELECT place, old_value FROM unnest(<<?::text[], >>?::{key}[]) AS wanted (<<wanted_map, >>wanted_key),
                LATERAL (SELECT ctid AS place, value AS old_value FROM {table}
                         WHERE <<map = wanted_map AND >>key = wanted_key AND value IS NOT NULL AND coalesce(expires_at <= now(), false)
                         FOR NO KEY UPDATE SKIP LOCKED) AS entry
                WHERE %s)
            UPDATE {table} SET value = NULL, expires_at = NULL, written_at = clock_timestamp()
            FROM expired WHERE ctid = ANY (ARRAY(SELECT place FROM expired)) AND ctid = place
            RETURNING key, %s<<, map>>""";

    /**
     * Changes the values or the ends of rows that the member has just seen alive. Such a write counts as done at that moment, so it applies even if
     * the row has expired since. The purge cannot have come between, because it waits in the same partition's queue.
     */
    private static final String CHANGE = """
            UPDATE {table} AS row SET %s, written_at = clock_timestamp()
            FROM unnest(<<?::text[], >>?::{key}[], %s) AS batch (<<map, >>key, %s)
            WHERE {row_of_batch} AND row.value IS NOT NULL AND %s{and_knows_ends}""";

    /** The maps that wait are looked up in a document. A join with them could cost the order of the index, and sort all expired rows. */
    private static final String EXPIRED = """
            SELECT {whole_key}, %s<[ + coalesce(octet_length(long_key), 0)]><<, map>>, expires_at::text AS ended FROM {table}
            WHERE expires_at <= now() AND expires_at >= ?::timestamptz AND value IS NOT NULL AND partition = ANY (?)
                AND NOT coalesce(
                    written_at <= now() - ((SELECT jsonb_object(?::text[], ?::text[])) ->> %s)::bigint * interval '1 ms'
                    AND expires_at > now() - ?::bigint * interval '1 ms', false)
            ORDER BY expires_at OFFSET ? LIMIT ?""";

    private final EntriesLayout layout;
    private final String declaredMap;
    private final String expire;
    private final String changeValues;
    private final String changeEnds;

    EntriesEnds(EntriesLayout layout, String declaredMap) {
        this.layout = layout;
        this.declaredMap = declaredMap;
        this.expire = layout.fill(EXPIRE.formatted(MAY_WRITE, layout.value().asWritten("old_value")));
        this.changeValues = layout.fill(CHANGE.formatted(
                "value = " + layout.value().fromParameter("batch.given"), "?::{value}[]", "given", MAY_WRITE));
        this.changeEnds = layout.fill(CHANGE.formatted(
                layout.setEnd("batch.ttl", "batch.idle"), "?::bigint[], ?::bigint[]", "ttl, idle", MAY_WRITE));
    }

    @Override
    public Sql expire(List<RowWrite> rows) {
        return layout.withKeysOf(Sql.of(expire), rows);
    }

    @Override
    public Sql changeValues(List<RowWrite> rows) {
        return layout.withKeysOf(Sql.of(changeValues), rows)
                .withArray(
                        layout.value(),
                        rows.stream()
                                .map(row -> Objects.requireNonNull(row.value()).column())
                                .toList());
    }

    @Override
    public Sql changeEnds(List<RowWrite> rows) {
        return layout.withTimesOf(layout.withKeysOf(Sql.of(changeEnds), rows), rows);
    }

    @Override
    public String anyExpired() {
        return "(SELECT min(expires_at) FROM " + layout.name() + ") <= now()";
    }

    @Override
    public List<ExpiredKey> expired(
            Connection connection, Collection<Integer> partitions, Waiting waiting, Position from, int limit)
            throws SQLException {
        List<Map.Entry<String, Duration>> ages = List.copyOf(waiting.ages().entrySet());
        String map = layout.map() == null ? "?::text" : "map";
        Sql sql = Sql.of(layout.fill(EXPIRED.formatted(layout.value().estimatedBytes("value"), map)))
                .with(from.end())
                .withArray("int4", partitions.toArray(Integer[]::new))
                .withArray("text", ages.stream().map(Map.Entry::getKey).toArray(String[]::new))
                .withArray(
                        "text",
                        ages.stream()
                                .map(age -> Long.toString(age.getValue().toMillis()))
                                .toArray(String[]::new));
        if (layout.map() == null) {
            sql.with(declaredMap);
        }
        sql.with(waiting.longest().toMillis()).with(from.skipped()).with(limit);
        List<ExpiredKey> keys = new ArrayList<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                keys.add(new ExpiredKey(
                        mapOf(rows),
                        Objects.requireNonNull(layout.keyType().read(rows, 1)),
                        rows.getInt(2),
                        rows.getString("ended")));
            }
        }
        return keys;
    }

    @Override
    public Map<RowAddress, Object> readExpired(ResultSet result, List<RowWrite> rows) throws SQLException {
        Map<List<Object>, RowAddress> addresses = new HashMap<>();
        rows.forEach(
                row -> addresses.put(List.of(row.table().map(), row.address().key()), row.address()));
        Map<RowAddress, Object> columns = new HashMap<>();
        while (result.next()) {
            RowAddress row =
                    addresses.get(List.of(mapOf(result), layout.keyType().read(result, 1)));
            if (row != null) {
                columns.put(row, layout.value().read(result, 2));
            }
        }
        return columns;
    }

    private String mapOf(ResultSet row) throws SQLException {
        return layout.map() == null ? declaredMap : row.getString(3);
    }
}
