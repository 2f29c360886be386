package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.DamagedValueException;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyInputStream;

/**
 * Reads all of {@code entries} with COPY, which delivers one row at a time, whatever its size. A cursor fetches a fixed number of rows,
 * which is either too few for small values or too many for large ones.
 */
public record EntriesExport(EntriesLayout layout) implements Table.Export {

    /** The signature and the flags with which COPY's binary format begins. */
    private static final int COPY_HEADER_BYTES = 15;

    /** A row that no member has completed yet has the times of its map, unless SQL has made it permanent. */
    static final String MAX_IDLE =
            "coalesce(max_idle_ms, CASE WHEN ttl_ms = 0 OR expires_at = 'infinity' THEN 0 ELSE -1 END)";

    private static final String TTL_END =
            "CASE WHEN max_idle_ms > 0 AND ttl_ms > 0 THEN (extract(epoch FROM ttl_start) * 1000)::bigint + ttl_ms ELSE 0 END";

    private static final String COPY = "COPY (SELECT {whole_key}, value[[, CASE WHEN isfinite(expires_at)"
            + " THEN (extract(epoch FROM expires_at) * 1000)::bigint ELSE 0 END]]<[, " + MAX_IDLE + ", " + TTL_END
            + "]><|, " + OwnLifetime.MAX_IDLE + ", " + OwnLifetime.TTL_END + "|> FROM {table} WHERE {live}";

    private static final int SAMPLE_KEYS = 2_000;

    @Override
    public List<String> sampleOfKeys(Connection connection, long estimatedRows) throws SQLException {
        if (layout.map() != null && estimatedRows < SharedTable.COUNTED_ROWS) {
            return List.of(); // The sample would read much of a table that may be far larger than this map.
        }
        Sql sql = Sql.of(
                layout.fill("SELECT key FROM {table}" + sample(estimatedRows) + " <<WHERE map = ? >>ORDER BY key"));
        return keys(connection, layout.keyType(), layout.withMap(sql));
    }

    public static String sample(long estimatedRows) {
        return " TABLESAMPLE SYSTEM (" + Math.min(100, Math.max(0.01, 100.0 * SAMPLE_KEYS / Math.max(1, estimatedRows)))
                + ")";
    }

    public static List<String> keys(Connection connection, KeyType keyType, Sql query) throws SQLException {
        List<String> keys = new ArrayList<>();
        try (PreparedStatement statement = query.prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                Key key = Objects.requireNonNull(keyType.read(rows, 1));
                if (!key.isOnlyDigest()) {
                    keys.add(key.text());
                }
            }
        }
        return keys;
    }

    @Override
    public void read(Connection connection, Table.Range range, EntryConsumer entries)
            throws SQLException, InterruptedException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        read(
                connection,
                bound(postgres, ">", range.after()) + bound(postgres, "<=", range.to()) + " ORDER BY key",
                entries);
    }

    /** @param rest what follows the query's first condition */
    public void read(Connection connection, String rest, EntryConsumer entries)
            throws SQLException, InterruptedException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // One statement exports the whole range. The socket's timeout still notices a silent server.
            // COPY takes its snapshot before its lock, so it would find no rows after waiting for a table's rewrite.
            statement.execute(layout.fill("SET LOCAL statement_timeout = 0; SELECT FROM {table} LIMIT 0"));
        }
        String sql = layout.fillForAnyRelease(connection, COPY)
                + (layout.map() == null ? "" : " AND map = '" + postgres.escapeLiteral(layout.map()) + "'")
                + rest + ") TO STDOUT (FORMAT binary)";
        try {
            readRows(new DataInputStream(new PGCopyInputStream(postgres, sql)), entries);
        } catch (IOException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.toString(), e);
        }
        connection.commit();
    }

    /** COPY takes no parameters, so the key is an escaped literal. */
    private String bound(PGConnection postgres, String operator, @Nullable String key) throws SQLException {
        return key == null
                ? ""
                : " AND key " + operator + " '"
                        + postgres.escapeLiteral(
                                layout.key().text(layout.bound(key).column())) + "'";
    }

    /** The layout is that of "Binary Format" in PostgreSQL's page on COPY. */
    private void readRows(DataInputStream copy, EntryConsumer entries)
            throws IOException, SQLException, InterruptedException {
        copy.readFully(new byte[COPY_HEADER_BYTES]);
        field(copy); // the header's extension
        while (copy.readShort() >= 0) {
            Key key = layout.keyType().fromColumn(layout.key().fromCopy(field(copy)));
            byte[] value = field(copy);
            EntryEnd end = end(copy);
            try {
                entries.entry(key, layout.valueType().fromColumn(layout.value().fromCopy(value)), end);
            } catch (DamagedValueException e) {
                entries.damaged(key, String.valueOf(e.getMessage()));
            }
        }
        if (copy.read() >= 0) { // reading to the end also completes the statement
            throw new IOException("COPY has sent data after its trailer");
        }
    }

    private EntryEnd end(DataInputStream copy) throws IOException {
        return layout.rowsExpire()
                ? new EntryEnd(time(copy), ByteBuffer.wrap(field(copy)).getLong(), time(copy))
                : EntryEnd.NEVER;
    }

    private static @Nullable Instant time(DataInputStream copy) throws IOException {
        long millis = ByteBuffer.wrap(field(copy)).getLong();
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    private static byte[] field(DataInputStream copy) throws IOException {
        byte[] field = new byte[copy.readInt()];
        copy.readFully(field);
        return field;
    }
}
