package io.throughline.cli.shards;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ValueFormat;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyInputStream;

/** How a map's rows are read from one shard, in SQL. */
public final class ExportStatements {

    /** The signature and the flags with which COPY's binary format begins. */
    private static final int COPY_HEADER_BYTES = 15;

    private static final int SAMPLE_KEYS = 2_000;

    private final GridMapConfig map;

    public ExportStatements(GridMapConfig map) {
        this.map = map;
    }

    /** Told each row, the value as text. */
    @FunctionalInterface
    public interface RowConsumer {
        void row(String key, String value) throws InterruptedException;
    }

    /** PostgreSQL's own estimate, 0 where it has none yet. */
    public long estimatedRows(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "SELECT greatest(reltuples, 0)::bigint FROM pg_class WHERE oid = ?::regclass")) {
            statement.setString(1, map.table());
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        }
    }

    /** Some keys in PostgreSQL's order, spread over the table: whole pages at random, so that a big table isn't read. */
    public List<String> sampleOfKeys(Connection connection, long estimatedRows) throws SQLException {
        double percent = Math.min(100, Math.max(0.01, 100.0 * SAMPLE_KEYS / Math.max(1, estimatedRows)));
        List<String> keys = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT key FROM %s TABLESAMPLE SYSTEM (%s) ORDER BY key".formatted(map.table(), percent))) {
            while (rows.next()) {
                keys.add(rows.getString(1));
            }
        }
        return keys;
    }

    /**
     * Reads the rows with {@code after < key <= to}, in order, in one transaction. Tombstones are left out. After an
     * exception the connection must be closed.
     *
     * <p>COPY delivers one row at a time, whatever its size. A cursor fetches a fixed number of rows, which is either too few
     * for small values or too many for large ones.
     *
     * @param after null for the first key
     * @param to null for the last key
     */
    public void read(Connection connection, @Nullable String after, @Nullable String to, RowConsumer rows)
            throws SQLException, InterruptedException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            // The one statement lasts as long as the range's export. The socket's timeout still notices a silent
            // server.
            statement.execute("SET LOCAL statement_timeout = 0");
        }
        // COPY takes no parameters.
        String sql = "COPY (SELECT key, value FROM " + map.table() + " WHERE value IS NOT NULL"
                + (after == null ? "" : " AND key > '" + postgres.escapeLiteral(after) + "'")
                + (to == null ? "" : " AND key <= '" + postgres.escapeLiteral(to) + "'")
                + " ORDER BY key) TO STDOUT (FORMAT binary)";
        try {
            readRows(new DataInputStream(new PGCopyInputStream(postgres, sql)), rows);
        } catch (IOException e) {
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e.toString(), e);
        }
        connection.commit();
    }

    /** The layout is that of "Binary Format" in PostgreSQL's page on COPY. Text and json are sent as their UTF-8. */
    private void readRows(DataInputStream copy, RowConsumer rows) throws IOException, InterruptedException {
        copy.readFully(new byte[COPY_HEADER_BYTES]);
        field(copy); // the header's extension
        while (copy.readShort() >= 0) {
            rows.row(new String(field(copy), StandardCharsets.UTF_8), value(field(copy)));
        }
        if (copy.read() >= 0) { // reading to the end also completes the statement
            throw new IOException("COPY has sent data after its trailer");
        }
    }

    private static byte[] field(DataInputStream copy) throws IOException {
        byte[] field = new byte[copy.readInt()];
        copy.readFully(field);
        return field;
    }

    private String value(byte[] column) {
        return map.valueFormat() == ValueFormat.BINARY
                ? Base64.getEncoder().encodeToString(column)
                : new String(column, StandardCharsets.UTF_8);
    }
}
