package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.store.RouteFollower;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import io.throughline.mapstore.writer.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Has the expired rows of each shard purged, and the rows of idle entries renewed when they are read. Thread-safe. */
public final class RowExpiry implements Feature {

    private final MemberCore core;
    private final RowEnds ends;
    private final AwaitedMaps awaited;
    private final Map<String, Renewals> renewals = new ConcurrentHashMap<>();

    public RowExpiry(MemberCore core) {
        this.core = core;
        this.ends = new RowEnds(core.member());
        this.awaited = new AwaitedMaps(ends::stageOf, System::nanoTime);
    }

    @Override
    public void attach(MemberShard shard) {
        List<Table> tables = core.config().tables().stream()
                .filter(GridMapConfig::rowsExpire)
                .map(Tables::of)
                .toList();
        if (!tables.isEmpty()) {
            shard.add(new ExpiryPurge(shard.pool(), tables, () -> writablePartitions(shard.name()), ends, awaited));
            shard.add(renewals.computeIfAbsent(
                    shard.name(), name -> new Renewals(shard.pool(), this::renewalsOf, new RouteFollower(core))));
        }
    }

    /** With outdated routes the purge may find a leftover. That does no harm, because a lane takes the key to the row that counts. */
    private List<Integer> writablePartitions(String shard) {
        Placement placement = core.liveRoutes().placement();
        return core.serves()
                ? IntStream.range(0, core.config().partitions())
                        .filter(partition -> core.ownership().of(partition) == Ownership.State.MINE)
                        .filter(partition -> !placement.isEnabled()
                                || placement.shardMap().shardOf(partition).equals(shard))
                        .boxed()
                        .toList()
                : List.of();
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring map) {
        if (!map.table().config().rowsExpire()) {
            return null;
        }
        awaited.used(map.table().map());
        return new ExpiringMap(map);
    }

    private CompletableFuture<?> renew(Table table, Object key, int partition) {
        String shard = core.lanes().of(table.map(), partition).shard();
        return Objects.requireNonNull(renewals.get(shard))
                .renew(RowAddress.of(Verb.LOAD, table, key, partition, shard));
    }

    private Renewals renewalsOf(RowAddress row) {
        return Objects.requireNonNull(
                renewals.get(core.lanes().of(row.table().map(), row.partition()).shard()));
    }

    private final class ExpiringMap implements MapFeature {

        private final MapWiring map;

        ExpiringMap(MapWiring map) {
            this.map = map;
        }

        @Override
        public void prepare(EntryRecordStore records) {
            records.renewWith(key -> renew(map.table(), key, records.getPartitionId()));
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
