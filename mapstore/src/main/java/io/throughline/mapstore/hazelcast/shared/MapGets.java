package io.throughline.mapstore.hazelcast.shared;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts for each stored map how many gets found their entry in memory. Hazelcast's own hits include puts and loads. Thread-safe. */
public final class MapGets {

    private final Map<String, LongAdder> hits = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> misses = new ConcurrentHashMap<>();

    public void count(String map, boolean inMemory) {
        Map<String, LongAdder> counts = inMemory ? hits : misses;
        LongAdder count = counts.get(map); // computeIfAbsent may lock even if the map is known.
        (count == null ? counts.computeIfAbsent(map, first -> new LongAdder()) : count).increment();
    }

    public long counted(String map, boolean inMemory) {
        LongAdder count = (inMemory ? hits : misses).get(map);
        return count == null ? 0 : count.sum();
    }

    /** Forgets all other maps. */
    public void retain(Set<String> maps) {
        hits.keySet().retainAll(maps);
        misses.keySet().retainAll(maps);
    }
}
