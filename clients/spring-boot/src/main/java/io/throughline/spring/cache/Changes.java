package io.throughline.spring.cache;

import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.spring.transaction.MethodRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The evictions that a transaction, or a run of a method, must make when it ends, however it ends. Each has its intent on a shard, so
 * another application makes it if this one dies. Thread-safe.
 */
final class Changes implements MethodRun.Participant {

    /** @param row equal for the same row, or null for the whole cache */
    record Place(GridCache cache, @Nullable Object row) {}

    /** @param key as the cache's map takes it, or null for the whole cache */
    record Change(Place place, @Nullable Object key, Intent intent) {}

    private final Map<Place, Change> known = new LinkedHashMap<>();

    /** These cover a whole cache, because only the method's result tells the key. */
    private final List<Intent> ofUnknownKeys = new ArrayList<>();

    /** Returns false if the place has its change already. */
    synchronized boolean add(Change change) {
        return known.putIfAbsent(change.place(), change) == null;
    }

    synchronized void addUnknownKey(Intent intent) {
        ofUnknownKeys.add(intent);
    }

    synchronized boolean include(Place place) {
        return known.containsKey(place) || known.containsKey(new Place(place.cache(), null));
    }

    /** The caller must end the intent, if there is one. */
    synchronized @Nullable Intent take(Place place) {
        Change change = known.remove(place);
        return change == null ? null : change.intent();
    }

    /** Says that the row can no longer hold an older result. */
    void settle(Place place) {
        Intent intent = take(place);
        if (intent != null) {
            intent.withdraw();
        }
    }

    @Override
    public void ended(boolean commitInDoubt) {
        takeKnown().stream()
                .collect(Collectors.groupingBy(
                        change -> change.place().cache(), LinkedHashMap::new, Collectors.toList()))
                .forEach(GridCache::evictAtEnd);
        takeUnknown().forEach(commitInDoubt ? Intent::carryOut : Intent::withdraw);
    }

    @Override
    public void calledOff() {
        takeKnown().forEach(change -> change.intent().withdraw());
        takeUnknown().forEach(Intent::withdraw);
    }

    private synchronized List<Change> takeKnown() {
        List<Change> taken = List.copyOf(known.values());
        known.clear();
        return taken;
    }

    private synchronized List<Intent> takeUnknown() {
        List<Intent> taken = List.copyOf(ofUnknownKeys);
        ofUnknownKeys.clear();
        return taken;
    }
}
