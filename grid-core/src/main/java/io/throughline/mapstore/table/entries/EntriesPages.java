package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.table.PageCount;
import io.throughline.mapstore.table.ServedRows;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Goes through {@code entries} by pages. An index on tombstones or on {@code written_at} would have to be updated by every put. */
record EntriesPages(EntriesLayout layout) implements Table.Pages, Table.Tombstones {

    /** This many pages are enough to tell how old the rows are, and are read in a moment. */
    private static final int PAGES_SAMPLED = 1_000;

    /** What an entry takes in memory besides its key and value (docs/operations/members.md#sizing-the-heap). */
    private static final int ENTRY_OVERHEAD_BYTES = 240;

    @Override
    public long count(Connection connection) throws SQLException {
        return PageCount.of(connection, layout.name());
    }

    @Override
    public long pages(Connection connection) throws SQLException {
        return count(connection);
    }

    /** No index serves {@code IS NOT DISTINCT FROM}. With {@code map = ?}, each range of pages could read all rows of the map. */
    @Override
    public List<StoredKey> keys(Connection connection, long first, long end, String since) throws SQLException {
        Sql sql = between(first, end, """
                SELECT key, %s FROM {table}
                WHERE ctid >= ?::tid AND ctid < ?::tid AND {live} AND written_at >= ?::timestamptz
                    <<AND map IS NOT DISTINCT FROM ?>>""".formatted(layout.value().estimatedBytes("value")))
                .with(since);
        List<StoredKey> keys = new ArrayList<>();
        try (PreparedStatement statement = layout.withMap(sql).prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                keys.add(new StoredKey(Objects.requireNonNull(layout.keyType().read(rows, 1)), rows.getInt(2)));
            }
        }
        return keys;
    }

    @Override
    public String newest(Connection connection, long pages, long entries, long bytes) throws SQLException {
        double share = Math.min(1, (double) PAGES_SAMPLED / Math.max(1, pages));
        String text = """
                SELECT written_at FROM (
                    SELECT written_at, count(*) OVER newer AS entries, sum(%s + %s + %s) OVER newer AS bytes
                    FROM {table} TABLESAMPLE SYSTEM (?) WHERE {live}
                    WINDOW newer AS (ORDER BY written_at DESC)) AS sample
                WHERE entries > ? OR bytes > ? ORDER BY written_at DESC LIMIT 1""".formatted(
                        layout.key().estimatedBytes("key") + "<[ + coalesce(octet_length(long_key), 0)]>",
                        layout.value().estimatedBytes("value"),
                        ENTRY_OVERHEAD_BYTES);
        Sql sql = Sql.of(layout.fill(text))
                .with(100 * share)
                .with(entries * share)
                .with(bytes * share);
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            return row.next() ? row.getString(1) : EVER;
        }
    }

    @Override
    public int purge(Connection connection, long first, long end, Duration retention) throws SQLException {
        long purged = deletion(first, end, retention, ServedRows.SHARDS_ARE_FIXED)
                .between(
                        "WITH purged AS (",
                        " RETURNING 1) SELECT CASE WHEN " + ServedRows.SHARDS_ARE_FIXED
                                + " THEN count(*) ELSE -1 END FROM purged")
                .number(connection);
        if (purged >= 0) {
            return (int) purged;
        }
        try (PreparedStatement statement =
                deletion(first, end, retention, ServedRows.BY_ROUTES).prepare(connection)) {
            return statement.executeUpdate();
        }
    }

    private Sql deletion(long first, long end, Duration retention, String served) {
        return between(first, end, """
                DELETE FROM {table} WHERE ctid = ANY (ARRAY(
                    SELECT ctid FROM {table}
                    WHERE ctid >= ?::tid AND ctid < ?::tid
                        AND value IS NULL AND written_at < clock_timestamp() - ? * interval '1 millisecond' AND %s
                    FOR UPDATE SKIP LOCKED))""".formatted(served)).with(retention.toMillis());
    }

    private Sql between(long first, long end, String text) {
        return Sql.of(layout.fill(text)).withPages(first, end);
    }
}
