package io.throughline.mapstore.routing;

import java.util.List;

/** A row of {@code throughline.shard_map}. */
public record ShardMapRow(String shard, int partitionCount, List<Integer> partitions) {

    public ShardMapRow {
        partitions = List.copyOf(partitions);
    }
}
