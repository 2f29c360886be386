package io.throughline.mapstore.schema;

import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.ShardMap;
import java.util.UUID;

/**
 * What all shards agree on.
 *
 * @param placement the newest routes that a shard has
 * @param durable the routes with which a member begins, because no failover can undo them. They have the same shards.
 */
public record CheckedGrid(UUID gridId, Placement placement, Placement durable) {

    public ShardMap shardMap() {
        return placement.shardMap();
    }
}
