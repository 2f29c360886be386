package io.throughline.spring.cache;

import io.throughline.mapstore.internal.CacheStore.Intent;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The evictions that a transaction or a method makes when it ends. Stateless. */
final class Changes {

    /** @param row equal for the same row, or null for the whole cache */
    record Place(GridCache cache, @Nullable Object row) {}

    /**
     * @param key as the cache's map takes it, or null for the whole cache
     * @param intent has another application evict the key if this one dies
     */
    record Change(Place place, @Nullable Object key, Intent intent) {}

    private Changes() {}

    /**
     * A cached method may call another one. Between two evictions, it can then make its result from one that is about to go. So several
     * keys are evicted in one round for each possible level of such calls.
     *
     * @param roundsDone how many of those rounds have taken place already
     */
    static void evict(Collection<Change> changes, int roundsDone) {
        long caches = changes.stream()
                .map(change -> change.place().cache())
                .distinct()
                .count();
        long rounds = Math.min(changes.size(), Math.max(2, caches));
        List<Change> evicted = List.copyOf(changes);
        for (int round = roundsDone; round < rounds; round++) {
            evicted =
                    evicted.stream()
                            .collect(Collectors.groupingBy(
                                    change -> change.place().cache()))
                            .entrySet()
                            .stream()
                            .flatMap(ofCache -> ofCache.getKey().evictions().evictAtEnd(ofCache.getValue()).stream())
                            .toList();
        }
        evicted.forEach(change -> change.intent().withdraw());
    }
}
