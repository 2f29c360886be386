package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.correction.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ContextHook.MapPartition;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.writer.Ownership;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Gives the maps with {@code entry-ttl: row} their record stores, and has each shard's expired rows purged. Thread-safe. */
public final class RowExpiry implements Feature {

    private final MemberCore core;
    private final RowEnds ends;

    public RowExpiry(MemberCore core) {
        this.core = core;
        this.ends = new RowEnds(core.member());
    }

    @Override
    public void install() {
        List<Table> tables = core.config().tables().stream()
                .filter(GridMapConfig::rowsExpire)
                .map(Table::of)
                .toList();
        if (!tables.isEmpty()) {
            core.shards()
                    .forEach(shard -> shard.add(new ExpiryPurge(shard.pool(), tables, this::writablePartitions, ends)));
        }
    }

    private List<Integer> writablePartitions() {
        return core.serves()
                ? IntStream.range(0, core.config().partitions())
                        .filter(partition -> core.ownership().of(partition) == Ownership.State.MINE)
                        .boxed()
                        .toList()
                : List.of();
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        return map.table().config().rowsExpire() ? new ExpiringMap(map, ends) : null;
    }

    private record ExpiringMap(MapWiring map, RowEnds ends) implements MapFeature {

        @Override
        public GridRecordStore newRecordStore(MapPartition place) {
            return new ExpiringRecordStore(place);
        }

        /** Tells the listeners if the write has removed an expired entry. */
        @Override
        public void storeEnded(PendingWrite write) {
            Object column = write.expired();
            if (column != null) {
                RowAddress row = write.address();
                ends.announce(map.table().map(), row.partition(), row.key().toObject(), oldValue(row, column));
            }
        }

        /** Returns null if the row was damaged. */
        private @Nullable Object oldValue(RowAddress row, Object column) {
            try {
                return map.value(row, column);
            } catch (RefusedException unreadable) {
                return null;
            }
        }
    }
}
