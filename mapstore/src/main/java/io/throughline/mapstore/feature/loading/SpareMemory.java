package io.throughline.mapstore.feature.loading;

import com.hazelcast.config.EvictionConfig;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MaxSizePolicy;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.function.BooleanSupplier;

/**
 * How many entries that nobody has asked for may come into memory. The members are alike, so that each tells it for all. Thread-safe.
 *
 * @param evictsSoon tells whether more entries would only have others evicted
 * @param bytes of all entries and copies in one member's memory
 */
record SpareMemory(MemberInternals member, BooleanSupplier evictsSoon, long bytes) {

    static SpareMemory of(MemberInternals member, BooleanSupplier evictsSoon) {
        return new SpareMemory(member, evictsSoon, (long)
                (HeapLimits.PRELOADED_SHARE_OF_ENTRIES * Runtime.getRuntime().maxMemory()));
    }

    boolean isFull() {
        return new MemberMaps(member).entryBytes() >= bytes || evictsSoon.getAsBoolean();
    }

    /** On all members. */
    long allBytes() {
        return bytes * members();
    }

    /** What Hazelcast would evict at once needs not be loaded. */
    long entriesOf(String map) {
        EvictionConfig eviction =
                member.hazelcast().getConfig().findMapConfig(map).getEvictionConfig();
        MaxSizePolicy bound = eviction.getMaxSizePolicy();
        if (eviction.getEvictionPolicy() != EvictionPolicy.NONE && bound == MaxSizePolicy.PER_NODE) {
            return (long) eviction.getSize() * members();
        }
        return eviction.getEvictionPolicy() != EvictionPolicy.NONE && bound == MaxSizePolicy.PER_PARTITION
                ? (long) eviction.getSize() * member.partitionCount()
                : Long.MAX_VALUE;
    }

    private int members() {
        return member.partitionOwners();
    }
}
