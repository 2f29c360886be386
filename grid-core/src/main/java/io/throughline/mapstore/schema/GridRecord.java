package io.throughline.mapstore.schema;

import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.ShardMapRow;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one shard says about the grid.
 *
 * @param identity empty if the shard was never made part of one
 * @param shardMap by shard
 * @param routes null before {@code shards enable}
 * @param prepared the next version, if a mover has prepared one here
 */
public record GridRecord(
        Optional<ShardIdentity> identity,
        List<ShardMapRow> shardMap,
        @Nullable Placement routes,
        @Nullable Placement prepared) {

    static final GridRecord NONE = new GridRecord(Optional.empty(), List.of(), null, null);

    public GridRecord {
        shardMap = List.copyOf(shardMap);
    }

    public long version() {
        return routes == null ? 0 : routes.version();
    }

    public boolean isOf(String shard) {
        return identity.filter(found -> found.shard().equals(shard)).isPresent();
    }

    public static Optional<Placement> newest(Collection<GridRecord> records) {
        return records.stream()
                .max(Comparator.comparingLong(GridRecord::version))
                .map(GridRecord::routes);
    }
}
