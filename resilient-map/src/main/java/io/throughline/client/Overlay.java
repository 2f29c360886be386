package io.throughline.client;

import io.throughline.mapstore.internal.NearCacheRules;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keys that this client reads from their shards, for the cache may hold what was there before: those that it wrote
 * directly or read directly, for one time to live, and those whose eviction has not been answered. Keys without values, as a
 * value would be as stale as the cache's when another client writes. Thread-safe.
 */
final class Overlay {

    private record MapKey(String map, Object key) {}

    /** Stands in a {@link MapKey} for all keys of a partition. */
    private record Partition(int id) {}

    private static final Duration LONGEST_NEAR_COPY = Duration.ofSeconds(NearCacheRules.TTL_SECONDS);

    private final RecentKeys<MapKey> recent;

    /** The keys that were read while they were here. */
    private final RecentKeys<MapKey> reread;

    private final ConcurrentMap<MapKey, Integer> evicting = new ConcurrentHashMap<>();

    private final Duration timeToLive;
    private final ToIntFunction<Object> partitionOf;
    private final LongSupplier nanoTime;

    // These two spare a read the serialization of its key while no whole partition is here or remembered.
    private final AtomicInteger evictingPartitions = new AtomicInteger();
    private volatile long partitionsEndNanos;

    Overlay(Duration timeToLive, ToIntFunction<Object> partitionOf) {
        this(timeToLive, partitionOf, System::nanoTime);
    }

    Overlay(Duration timeToLive, ToIntFunction<Object> partitionOf, LongSupplier nanoTime) {
        this.timeToLive = timeToLive;
        this.partitionOf = partitionOf;
        this.nanoTime = nanoTime;
        this.partitionsEndNanos = nanoTime.getAsLong();
        this.recent = new RecentKeys<>(timeToLive, LONGEST_NEAR_COPY, nanoTime);
        this.reread = new RecentKeys<>(timeToLive, LONGEST_NEAR_COPY, nanoTime);
    }

    /** Notes a read that does not prolong the key's stay. It may have seen a write that the cache misses for one more time to live. */
    void readAgain(String map, Object key) {
        reread.add(new MapKey(map, key));
    }

    /** Returns null if the cache may be read as it is. Otherwise the caller must evict the key first, and then run the result. */
    @Nullable
    Runnable owedEviction(String map, Object key) {
        MapKey entry = new MapKey(map, key);
        Long end = reread.endOf(entry);
        return end == null ? null : () -> reread.remove(entry, end);
    }

    /** For one time to live from now. */
    void add(String map, Object key) {
        recent.add(new MapKey(map, key));
    }

    /** Until as many evictions have ended, and for one time to live from there. */
    void evictionBegins(String map, Object key) {
        evicting.merge(new MapKey(map, key), 1, Integer::sum);
    }

    void evictionEnds(String map, Object key) {
        add(map, key);
        evicting.computeIfPresent(new MapKey(map, key), (entry, count) -> count == 1 ? null : count - 1);
    }

    /** As {@link #evictionBegins}, for all keys of a partition. */
    void partitionEvictionBegins(String map, int partition) {
        evictingPartitions.incrementAndGet();
        evictionBegins(map, new Partition(partition));
    }

    void partitionEvictionEnds(String map, int partition) {
        evictionEnds(map, new Partition(partition));
        partitionsEndNanos = nanoTime.getAsLong() + timeToLive.toNanos() + LONGEST_NEAR_COPY.toNanos();
        evictingPartitions.decrementAndGet();
    }

    boolean has(String map, Object key) {
        return has(new MapKey(map, key)) || partitionMatches(map, key, this::has);
    }

    private boolean partitionMatches(String map, Object key, Predicate<MapKey> condition) {
        if (evictingPartitions.get() == 0 && nanoTime.getAsLong() - partitionsEndNanos >= 0) {
            return false;
        }
        try {
            return condition.test(new MapKey(map, new Partition(partitionOf.applyAsInt(key))));
        } catch (RuntimeException shutDown) {
            return true; // Without Hazelcast, only the shard can answer.
        }
    }

    private boolean has(MapKey entry) {
        return evicting.containsKey(entry) || recent.endOf(entry) != null;
    }

    /** Tells whether the key may be read from the cache, without an eviction first. */
    boolean trustsCache(String map, Object key) {
        return !has(map, key) && owedEviction(map, key) == null;
    }

    /**
     * Tells whether a Near Cache may answer for the key. The application's {@code IMap} and {@link ReadReports} also make copies while the
     * cache is not trusted, so all of those must have expired.
     */
    boolean trustsNearCache(String map, Object key) {
        MapKey entry = new MapKey(map, key);
        return !remembers(entry) && !reread.remembers(entry) && !partitionMatches(map, key, this::remembers);
    }

    private boolean remembers(MapKey entry) {
        return evicting.containsKey(entry) || recent.remembers(entry);
    }

    long size() {
        return recent.size();
    }
}
