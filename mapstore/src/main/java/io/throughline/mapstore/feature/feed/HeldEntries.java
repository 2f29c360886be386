package io.throughline.mapstore.feature.feed;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.map.impl.recordstore.Storage;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.ForgetOperation;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.hazelcast.shared.QueuedWrites;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.store.GridMapStore;
import io.throughline.mapstore.store.MapWiring;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the change feed does to a member's memory. Keys and values are as a store has them. Thread-safe. */
final class HeldEntries {

    private final NodeEngineImpl engine;

    HeldEntries(MemberInternals member) {
        this.engine = member.engine();
    }

    private MapServiceContext maps() {
        return engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
    }

    int partitionOf(Object key) {
        return engine.getPartitionService().getPartitionId(data(key));
    }

    /** Returns the names of the maps that have been used in a partition. Every other map has no entry and no load there. */
    List<String> mapsIn(int partition) {
        return List.copyOf(maps().getPartitionContainer(partition).getMaps().keySet());
    }

    /** Returns the names of the maps that have, or have had, a query cache. */
    Set<String> mapsWithQueryCaches() {
        return maps().getQueryCacheContext()
                .getPublisherContext()
                .getMapPublisherRegistry()
                .getAll()
                .keySet();
    }

    /**
     * Starts a {@link ForgetOperation}.
     *
     * @param keys null for all entries
     */
    CompletableFuture<?> forget(String map, int partition, @Nullable List<Object> keys) {
        return new ForgetOperation(
                        map, keys == null ? null : keys.stream().map(this::data).toList())
                .start(engine, partition);
    }

    /** Drops a map's entries from a partition at once. Only the partition's thread may call this. */
    void forgetNow(String map, int partition) {
        new ForgetOperation(map, null).runNow(engine, partition);
    }

    /** As {@link KeptExpiry.Times#storeBegins}. */
    void storeBegins(String map, int partition, Object key) {
        RecordStore<?> store = maps().getExistingRecordStore(partition, map);
        if (store != null && store.getExpirySystem().getExpiryMetadata(data(key)) instanceof KeptExpiry.Times entry) {
            entry.storeBegins();
        }
    }

    /** Picks an entry at random. It returns null if the map has none in the partition, and fails if the last one has just gone. */
    @Nullable
    CompletableFuture<Sample> sample(String map, int partition) {
        RecordStore<?> store = maps().getExistingRecordStore(partition, map);
        if (store == null || store.size() == 0) {
            return null;
        }
        return onPartition(partition, () -> {
            Storage<?, ?> storage = store.getStorage();
            var entries = storage.mutationTolerantIterator();
            for (int skipped = ThreadLocalRandom.current().nextInt(store.size()); skipped > 0; skipped--) {
                entries.next();
            }
            return new Sample(store, entries.next().getKey());
        });
    }

    /** One entry as it was when it was picked. */
    final class Sample {

        private final RecordStore<?> store;
        private final Data key;
        private final Record<?> record;
        private final int version;
        private final Object value;

        private Sample(RecordStore<?> store, Data key) {
            this.store = store;
            this.key = key;
            this.record = store.getRecord(key);
            this.version = record.getVersion();
            this.value = record.getValue();
        }

        MapWiring map() {
            return ((GridMapStore) StoreArguments.of(store.getMapContainer()).store()).map();
        }

        Object key() {
            return StoreArguments.of(store.getMapContainer()).key(key);
        }

        boolean has(@Nullable Object row) {
            return row != null && data(row).equals(engine.toData(value));
        }

        /** Tells whether memory still has this very entry, and this member has not begun to write its row. */
        CompletableFuture<Boolean> isUnchanged() {
            return onPartition(
                    store.getPartitionId(),
                    () -> store.getRecord(key) == record
                            && record.getVersion() == version
                            && QueuedWrites.noneFor(store, key)
                            && store.getExpirySystem().getExpiryMetadata(key) instanceof KeptExpiry.Times entry
                            && !entry.isBeingStored());
        }
    }

    private <T> CompletableFuture<T> onPartition(int partition, Supplier<T> work) {
        return CompletableFuture.supplyAsync(
                work, task -> engine.getOperationService().execute(new PartitionTask(partition, task)));
    }

    private Data data(Object object) {
        return engine.toData(Serialization.forHazelcast(object));
    }
}
