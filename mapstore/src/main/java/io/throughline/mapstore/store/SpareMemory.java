package io.throughline.mapstore.store;

import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MaxSizePolicy;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.PartitionContainer;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.util.function.BooleanSupplier;

/**
 * How many entries that nobody has asked for may come into memory. The members are alike, so that each tells it for all. Thread-safe.
 *
 * @param evictsSoon tells whether more entries would only have others evicted
 * @param bytes of all entries and copies in one member's memory
 */
record SpareMemory(NodeEngineImpl engine, BooleanSupplier evictsSoon, long bytes) {

    /** The sum that sizes the cache (docs/sizing.md) leaves entries 60 % of the heap, a third of it for those that live. */
    private static final double SHARE_OF_HEAP = 0.6 / 3;

    static SpareMemory of(NodeEngineImpl engine, BooleanSupplier evictsSoon) {
        return new SpareMemory(
                engine, evictsSoon, (long) (SHARE_OF_HEAP * Runtime.getRuntime().maxMemory()));
    }

    boolean isFull() {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        long taken = 0;
        for (PartitionContainer partition : service.getMapServiceContext().getPartitionContainers()) {
            for (RecordStore<?> entries : partition.getAllRecordStores()) {
                taken += entries.getOwnedEntryCost();
            }
        }
        return taken >= bytes || evictsSoon.getAsBoolean();
    }

    /** On all members. */
    long allBytes() {
        return bytes * members();
    }

    /** What Hazelcast would evict at once needs not be loaded. */
    long entriesOf(String map) {
        EvictionConfig eviction = engine.getConfig().findMapConfig(map).getEvictionConfig();
        MaxSizePolicy bound = eviction.getMaxSizePolicy();
        if (eviction.getEvictionPolicy() != EvictionPolicy.NONE && bound == MaxSizePolicy.PER_NODE) {
            return (long) eviction.getSize() * members();
        }
        return eviction.getEvictionPolicy() != EvictionPolicy.NONE && bound == MaxSizePolicy.PER_PARTITION
                ? (long) eviction.getSize() * engine.getPartitionService().getPartitionCount()
                : Long.MAX_VALUE;
    }

    private int members() {
        return engine.getPartitionService().getMemberPartitionsMap().size();
    }
}
