package io.throughline.mapstore.hazelcast.speedup;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.hazelcast.shared.MapGets;

/**
 * Gets of single keys, by where their entry was found. Hazelcast counts gets and, of entries that are in memory now, hits: neither
 * tells how many gets had to wait for a shard. Thread-safe.
 */
public record GetCounts(Counter fromMemory, Counter fromShard, MapGets byMap) {

    public static GetCounts of(MeterRegistry meters) {
        return new GetCounts(counter(meters, "memory"), counter(meters, "shard"), new MapGets());
    }

    private static Counter counter(MeterRegistry meters, String from) {
        return Counter.builder("throughline.gets")
                .description("Gets of single keys that were answered from memory, or from a shard")
                .tag("from", from)
                .register(meters);
    }

    public void count(String map, boolean inMemory) {
        byMap.count(map, inMemory);
        (inMemory ? fromMemory : fromShard).increment();
    }
}
