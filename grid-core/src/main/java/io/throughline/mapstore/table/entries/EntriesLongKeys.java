package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.LongKey;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes and reads the column {@code long_key}, which has the bytes of a {@link LongKey}. All other statements treat its digest like a
 * short key. These statements are sent only for long keys, so short keys cost nothing more.
 */
record EntriesLongKeys(EntriesLayout layout) {

    /** The row is locked even if it has its key already, so nobody can delete it before the write that follows. */
    private static final String RESERVE = """
            INSERT INTO {table} AS row (<<map, >>key, partition, long_key, written_at)
            SELECT *, clock_timestamp() FROM unnest(<<?::text[], >>?::bytea[], ?::smallint[], ?::bytea[])
            WHERE %s{and_knows_ends}
            ON CONFLICT (<<map, >>key) DO UPDATE SET long_key = excluded.long_key WHERE row.long_key IS NULL""";

    /**
     * Gives each long key that has no row a tombstone with its bytes. This must precede every statement that may insert a row, in the same
     * transaction. The result has no statement if all keys are short.
     *
     * @param condition SQL without which nothing is written
     */
    Sql reserve(List<RowWrite> rows, String condition) {
        List<RowWrite> ofLongKeys = new ArrayList<>();
        List<byte[]> wholeKeys = new ArrayList<>();
        for (RowWrite row : rows) {
            if (row.address().key() instanceof LongKey key) {
                ofLongKeys.add(row);
                wholeKeys.add(key.toObject().bytes());
            }
        }
        if (ofLongKeys.isEmpty()) {
            return Sql.of();
        }
        return layout.withKeysOf(Sql.of(layout.fill(RESERVE.formatted(condition))), ofLongKeys)
                .withArray(
                        "int2",
                        ofLongKeys.stream()
                                .map(row -> (short) row.address().partition())
                                .toArray(Short[]::new))
                .withArray(layout.key(), wholeKeys);
    }

    Sql reserve(RowAddress row, String condition) {
        return reserve(List.of(new RowWrite(row, null, null)), condition);
    }

    Map<Key, Key> read(Connection connection, List<Key> digests) throws SQLException {
        Sql sql = layout.withKeys(
                Sql.of(layout.fill("SELECT long_key FROM {table} WHERE {keys} AND long_key IS NOT NULL")), digests);
        Map<Key, Key> found = new HashMap<>();
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                Key key = Objects.requireNonNull(layout.keyType().read(rows, 1));
                found.put(key, key);
            }
        }
        return found;
    }
}
