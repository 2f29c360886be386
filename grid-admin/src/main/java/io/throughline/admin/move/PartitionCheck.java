package io.throughline.admin.move;

import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.ShardMap;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.SqlTerms;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds rows whose column {@code partition} does not fit their key. A move goes by that column, and members go by the key. */
final class PartitionCheck {

    private static final Map<String, String> SQL_NAMES = Map.of("int8", "bigint", "int4", "integer");
    private static final int HEADER_BYTES = 19;
    private static final int NAMED_ROWS = 10;

    private final Session source;
    private final MovedTable table;
    private final ShardMap shards;
    private final KeyType type;
    private final List<String> named = new ArrayList<>();
    private final long[] rowsByPartition;
    private long wrong;

    PartitionCheck(Session source, MovedTable table, ShardMap shards) {
        this.source = source;
        this.table = table;
        this.shards = shards;
        this.type = keyTypeOf(table).orElseThrow();
        this.rowsByPartition = new long[shards.partitionCount()];
    }

    static boolean knowsKeysOf(MovedTable table) {
        return keyTypeOf(table).isPresent();
    }

    private static Optional<KeyType> keyTypeOf(MovedTable table) {
        String column = SQL_NAMES.getOrDefault(table.typeOf("key"), table.typeOf("key"));
        return Stream.of(KeyFormat.values())
                .map(KeyType::withLongKeys)
                .filter(each -> each.column().sqlName().equals(column))
                .findFirst();
    }

    void read(String condition) throws SQLException {
        String key = type.isSerialized() && !table.typeOf("long_key").isEmpty() ? "coalesce(long_key, key)" : "key";
        source.stream(
                "SELECT partition::smallint, " + key + " FROM " + table.name() + " WHERE " + condition, this::check);
    }

    /** The first message begins with the header "PGCOPY", and the last has -1 as its number of fields. */
    private void check(byte[] message) {
        ByteBuffer row = ByteBuffer.wrap(message).position(message[0] == 'P' ? HEADER_BYTES : 0);
        if (row.getShort() < 0) {
            return;
        }
        int stated = row.position(row.position() + Integer.BYTES).getShort();
        byte[] field = new byte[row.getInt()];
        row.get(field);
        Key key = type.fromColumn(type.column().fromCopy(field));
        if (key.isOnlyDigest()) {
            return;
        }
        int actual = KeyPartition.of(type, key.toObject(), shards.partitionCount());
        rowsByPartition[actual]++;
        if (actual != stated && wrong++ < NAMED_ROWS) {
            named.add("the key "
                    + SqlTerms.literal(type.column().text(key.column()).replaceAll("\\p{Cntrl}", "?")) + " has "
                    + stated + " and needs " + actual + " (on " + shards.shardOf(actual) + ")");
        }
    }

    long rowsOf(Move move) {
        return move.partitions().stream()
                .mapToLong(partition -> rowsByPartition[partition])
                .sum();
    }

    void refuseIfWrong() {
        if (wrong > 0) {
            throw MoveException.refused(source.shard() + ": the column partition is wrong in " + wrong
                    + (wrong == 1 ? " row" : " rows") + " of " + table.name() + ": " + String.join(", ", named)
                    + ". After a move, members could miss such a row. Correct it with SQL, and run the command again.");
        }
    }
}
