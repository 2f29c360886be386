package io.throughline.admin.move;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Placement;
import java.sql.SQLException;
import java.util.List;

/**
 * What a shard serves from Throughline's own tables. Tombstones count, and a move's copies do not.
 *
 * @param bytes of the rows as they are stored, without indexes and free space
 */
public record ShardSize(String shard, List<Integer> partitions, long rows, long bytes) {

    /** Counts the rows of all shards with the members' role. It also works before {@code shards enable}. */
    public static List<ShardSize> of(GridConfig config, Placement placement) {
        try (Sessions sessions = new Sessions(config, config.database().credentials(), "throughline sizes")) {
            for (ShardConfig shard : placement.shardsFor(config)) {
                sessions.connect(shard);
            }
            return new PartitionSizes(sessions, placement.shardMap())
                    .byShard(PartitionSizes.ownersIn(placement.shardMap()));
        } catch (SQLException failure) {
            throw Retries.refusal(failure);
        }
    }
}
