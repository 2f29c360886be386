package io.throughline.admin;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.schema.LostShards;
import io.throughline.mapstore.schema.StoredShards;
import java.util.Optional;

/** Asks a grid for its shards, because a file may lack added shards and name removed ones. Stateless. */
public final class CurrentShards {

    private CurrentShards() {}

    /** Returns the settings with the shards that the grid has now. They are unchanged if no shard answers. */
    public static GridConfig of(GridConfig file) {
        return new StoredShards(file).config();
    }

    /** Tells an operator what to do about a shard that has no partitions and does not answer. */
    public static String adviceOnLost(String shard) {
        return LostShards.advice(shard);
    }

    /** Returns the settings with the shards that a start or a migration would use now. */
    public static GridConfig withoutLost(GridConfig file) {
        return new StoredShards(file).configToStart();
    }

    /** Returns the newest routes of the shards that answer, or nothing before {@code shards enable}. */
    public static Optional<Placement> routes(GridConfig file) {
        return new StoredShards(file).routes();
    }
}
