package io.throughline.admin;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.schema.StoredShards;
import java.util.Optional;

/** Asks a grid for its shards, because a file may lack added shards and name removed ones. Stateless. */
public final class CurrentShards {

    private CurrentShards() {}

    /** Returns the settings with the shards that the grid has now. They are unchanged if no shard answers. */
    public static GridConfig of(GridConfig file) {
        return new StoredShards(file).config();
    }

    /** Returns the newest routes of the shards that answer, or nothing before {@code shards enable}. */
    public static Optional<Placement> routes(GridConfig file) {
        return new StoredShards(file).routes();
    }
}
