package io.throughline.mapstore.statement;

import io.throughline.mapstore.config.ValueFormat;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads which keys a table has, some pages at a time: each query is short, and no snapshot keeps old rows from being cleaned up. What is
 * written meanwhile may be missed.
 */
public record KeysStatement(MapTable table) {

    /** {@link #keys} with it reads them all. */
    public static final String EVER = "-infinity";

    /** 2 MB. */
    private static final int PAGES_EACH = 250;

    /** Enough to tell how old rows are, and read in a moment. */
    private static final int PAGES_SAMPLED = 1_000;

    /** What an entry takes in memory beside key and value (docs/sizing.md). */
    private static final int ENTRY_OVERHEAD_BYTES = 240;

    /** @param bytes of its value, as stored */
    public record StoredKey(String key, int bytes) {}

    public long pages(Connection connection) throws SQLException {
        return new PurgeStatement(table).pages(connection);
    }

    /** The first page after those that a query from this one reads. */
    public static long next(long page) {
        return page + PAGES_EACH;
    }

    /** @param since a timestamp: rows that were written earlier are left out */
    public List<StoredKey> keys(Connection connection, long page, String since) throws SQLException {
        String sql = """
                SELECT key, %s FROM %s
                WHERE ctid >= ?::tid AND ctid < ?::tid AND value IS NOT NULL AND written_at >= ?::timestamptz""".formatted(valueBytes(), table.name());
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, "(" + page + ",0)");
            statement.setString(2, "(" + next(page) + ",0)");
            statement.setString(3, since);
            List<StoredKey> keys = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    keys.add(new StoredKey(rows.getString(1), rows.getInt(2)));
                }
            }
            return keys;
        }
    }

    /**
     * Since when rows were written of which so many can be in memory. It is told by a sample of the table's pages, as an index on {@code
     * written_at} would cost every write.
     *
     * @param pages of the table
     */
    public String newest(Connection connection, long pages, long entries, long bytes) throws SQLException {
        double share = Math.min(1, (double) PAGES_SAMPLED / Math.max(1, pages));
        String sql = """
                SELECT written_at FROM (
                    SELECT written_at, count(*) OVER newer AS entries,
                           sum(octet_length(key) + %s + %d) OVER newer AS bytes
                    FROM %s TABLESAMPLE SYSTEM (?) WHERE value IS NOT NULL
                    WINDOW newer AS (ORDER BY written_at DESC)) AS sample
                WHERE entries > ? OR bytes > ? ORDER BY written_at DESC LIMIT 1""".formatted(valueBytes(), ENTRY_OVERHEAD_BYTES, table.name());
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setDouble(1, 100 * share);
            statement.setDouble(2, entries * share);
            statement.setDouble(3, bytes * share);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getString(1) : EVER;
            }
        }
    }

    /** Neither function reads a large value that is stored outside its row. For json only the compressed size is known. */
    private String valueBytes() {
        return table.format() == ValueFormat.JSON ? "pg_column_size(value)" : "octet_length(value)";
    }
}
