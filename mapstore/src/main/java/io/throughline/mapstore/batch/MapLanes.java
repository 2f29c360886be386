package io.throughline.mapstore.batch;

import java.util.List;
import java.util.Map;

/** Finds the lanes of the shard that has a map's partition. Immutable. */
public final class MapLanes {

    private final List<ShardLanes> byPartition;
    private final Map<String, ShardLanes> ofUserTables;

    /** @param ofUserTables for each map whose whole table is on one shard */
    public MapLanes(List<ShardLanes> byPartition, Map<String, ShardLanes> ofUserTables) {
        this.byPartition = List.copyOf(byPartition);
        this.ofUserTables = Map.copyOf(ofUserTables);
    }

    public ShardLanes of(String map, int partition) {
        ShardLanes pinned = ofUserTables.get(map);
        return pinned == null ? byPartition.get(partition) : pinned;
    }

    /** Returns the lanes of the maps that are spread over the shards. Each shard is among them. */
    public List<ShardLanes> byPartition() {
        return byPartition;
    }
}
