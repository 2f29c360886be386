package io.throughline.mapstore.routing;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells which shard has a map's partition. A map follows the grid's {@link ShardMap}, unless it is on a user's table, all of
 * which is on one shard. This class is the only reader of the table
 * {@code throughline.shard_map}, which is the same on every shard. Immutable.
 *
 * @param shardsOfUserTables by the names of their maps
 */
public record Routes(ShardMap shardMap, Map<String, String> shardsOfUserTables) {

    /** Shards that 0.3.0 to 0.6.0 have changed can have rows whose name is a notice in parentheses. Those rows are no shards. */
    private static final String QUERY =
            "SELECT shard, partition_count, partitions FROM throughline.shard_map WHERE shard NOT LIKE '(%' ORDER BY shard COLLATE \"C\"";

    /** @throws SQLException also if the table does not give each partition to exactly one shard */
    public static Routes read(Connection connection, GridConfig config) throws SQLException {
        Map<String, List<Integer>> partitions = new LinkedHashMap<>();
        readRows(connection).forEach(row -> partitions.put(row.shard(), row.partitions()));
        try {
            return new Routes(ShardMap.of(config.partitions(), partitions), config.shardsOfUserTables());
        } catch (IllegalArgumentException e) {
            throw new SQLException("throughline.shard_map is wrong: " + e.getMessage(), e);
        }
    }

    /** Returns the rows unchecked, for callers that compare the shards with each other and explain what is wrong. */
    public static List<ShardMapRow> readRows(Connection connection) throws SQLException {
        return Queries.plain(connection, QUERY).list(row -> {
            List<Integer> partitions = Arrays.stream((Short[]) row.getArray(3).getArray())
                    .map(Short::intValue)
                    .toList();
            return new ShardMapRow(row.getString(1), row.getInt(2), partitions);
        });
    }

    /** @throws IndexOutOfBoundsException if there is no such partition */
    public String shardOf(String map, int partition) {
        return shardsOfUserTables.getOrDefault(map, shardMap.shardOf(partition));
    }

    /** Returns the shards to which the owner of a partition writes. */
    public Set<String> shardsOf(int partition) {
        Set<String> shards = new HashSet<>(shardsOfUserTables.values());
        shards.add(shardMap.shardOf(partition));
        return shards;
    }
}
