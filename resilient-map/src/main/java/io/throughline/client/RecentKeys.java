package io.throughline.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds each key for a fixed time after it was last added, and remembers it for a while after that. Caffeine only frees the memory, because
 * it does not prolong an entry that is written again within a second (3.2.4). Thread-safe.
 */
final class RecentKeys<K> {

    private static final Duration CAFFEINES_TOLERANCE = Duration.ofSeconds(1);

    private final Cache<K, Long> ends;
    private final long stayNanos;
    private final long rememberedNanos;
    private final LongSupplier nanoTime;

    RecentKeys(Duration stay, Duration remembered, LongSupplier nanoTime) {
        this.stayNanos = stay.toNanos();
        this.rememberedNanos = remembered.toNanos();
        this.nanoTime = nanoTime;
        this.ends = Caffeine.newBuilder()
                .expireAfterWrite(stay.plus(remembered).plus(CAFFEINES_TOLERANCE.multipliedBy(2)))
                .ticker(nanoTime::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /** The key's end rises with every call, also if two threads overtake each other. */
    void add(K key) {
        ends.asMap().merge(key, nanoTime.getAsLong() + stayNanos, (old, end) -> end - old > 0 ? end : old + 1);
    }

    /** Returns null if the key is not here. */
    @Nullable
    Long endOf(K key) {
        Long end = ends.getIfPresent(key);
        return end != null && end - nanoTime.getAsLong() > 0 ? end : null;
    }

    /** Tells whether the key is here, or has left lately. */
    boolean remembers(K key) {
        Long end = ends.getIfPresent(key);
        return end != null && end + rememberedNanos - nanoTime.getAsLong() > 0;
    }

    /** Ends the key's stay now, unless it has been added again since it had this end. */
    void remove(K key, Long end) {
        ends.asMap().replace(key, end, nanoTime.getAsLong());
    }

    /** Visits every key. */
    long size() {
        long now = nanoTime.getAsLong();
        return ends.asMap().values().stream().filter(end -> end - now > 0).count();
    }
}
