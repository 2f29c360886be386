package io.throughline.mapstore.table;

import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.row.ValueType;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a comparison needs of an entry in one of Throughline's own tables. Reading it moves no value and renews no idle time.
 *
 * @param end on this machine's clock
 */
public record RowDigest(String sha256, EntryEnd end) {

    public static RowDigest of(ValueType type, Object value, EntryEnd end) {
        try {
            return new RowDigest(
                    HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(type.toBytes(value))),
                    end);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /** Leaves out the keys that are absent. */
    public static Map<Key, RowDigest> read(Connection connection, Table table, List<Key> keys) throws SQLException {
        String bytes = table.valueType().column().asBytes("value");
        Sql sql = table.reads()
                .withSizes(keys)
                .between(
                        "SELECT key, encode(sha256(" + bytes + "), 'hex')"
                                + table.reads().timeColumns() + " FROM (",
                        ") AS row");
        // The query returns only the digest of a long key.
        Map<Key, Key> whole = new HashMap<>();
        keys.forEach(key -> whole.put(key, key));
        Map<Key, RowDigest> found = new HashMap<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            Instant now = Instant.now();
            while (rows.next()) {
                found.put(
                        Objects.requireNonNull(whole.get(table.keyType().read(rows, 1))),
                        new RowDigest(
                                rows.getString(2),
                                table.has(Table.Trait.ROW_ENDS)
                                        ? end(table.reads().times(rows, 3), now)
                                        : EntryEnd.NEVER));
            }
        }
        return found;
    }

    private static EntryEnd end(RowTimes times, Instant now) {
        long left = times.leftMillis();
        long maxIdle = times.lifetime().maxIdleMillis();
        long ttl = times.lifetime().ttlMillis();
        return new EntryEnd(
                left == TimeToLive.NONE ? null : now.plusMillis(left),
                maxIdle,
                maxIdle > 0 && ttl > 0 ? now.plusMillis(ttl - times.ageMillis()) : null);
    }
}
