package io.throughline.spring.cache;

import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.spring.cache.Changes.Change;
import io.throughline.spring.cache.Changes.Place;
import io.throughline.spring.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has done to the caches. It evicts again all that it has changed, however it ends, because others may have cached
 * the older data meanwhile. It keeps its results to itself, and only a commit stores those that it has merely read. Thread-safe, because
 * a method that returns a future uses its cache from another thread.
 */
final class CacheTransaction implements Transaction.Participant {

    /**
     * @param key as the cache's map takes it
     * @param value as the cache's map takes it
     * @param since the {@link System#nanoTime} from which a change of its key outdates it for this transaction
     */
    record Result(Place place, Object key, Object value, long since) {}

    /** Its snapshot, and the entities that it has loaded, may be as old as this {@link System#nanoTime}. */
    private final OptionalLong begun;

    private final Map<Place, Change> changes = new HashMap<>();
    private final List<Intent> ofUnknownKeys = new ArrayList<>();
    private final Map<Place, Result> results = new HashMap<>();
    private boolean open = true;
    private boolean committed;

    CacheTransaction(OptionalLong begun) {
        this.begun = begun;
    }

    /** Tells whether the shared row may be older than what this transaction has written. */
    synchronized boolean hasChanged(Place place) {
        return changes.containsKey(place) || changes.containsKey(new Place(place.cache(), null));
    }

    /** Returns null unless the transaction is open, and will evict exactly this place. */
    synchronized @Nullable Change changeOf(Place place) {
        return open ? changes.get(place) : null;
    }

    synchronized @Nullable Result resultOf(Place place) {
        return results.get(place);
    }

    /** Takes a change and its intent over. It returns false, and does not, if the transaction has ended. */
    synchronized boolean note(Change change) {
        if (open) {
            Place place = change.place();
            if (place.row() == null) {
                results.keySet().removeIf(other -> other.cache().equals(place.cache()));
            }
            results.remove(place);
            Change earlier = changes.putIfAbsent(place, change);
            if (earlier != null && !earlier.intent().equals(change.intent())) {
                change.intent().withdraw();
            }
        }
        return open;
    }

    /** As {@link #note}, for a method that has failed before its result told its key. A commit empties that cache. */
    synchronized boolean noteUnknownKey(Intent intent) {
        return open && ofUnknownKeys.add(intent);
    }

    /** A result that comes after the commit is stored at once. */
    void keep(Result result) {
        synchronized (this) {
            if (open) {
                results.put(result.place(), result);
            }
            if (!committed) {
                return;
            }
        }
        store(List.of(result));
    }

    @Override
    public synchronized boolean hasResults() {
        return results.keySet().stream().anyMatch(place -> !hasChanged(place));
    }

    /** The results are computed again. The changes stay, because a needless eviction costs only a miss. */
    @Override
    public synchronized void rolledBackToSavepoint() {
        results.clear();
    }

    @Override
    public void ended(boolean hasCommitted) {
        List<Result> read;
        synchronized (this) {
            if (!open) {
                return;
            }
            open = false;
            committed = hasCommitted;
            read = results.values().stream()
                    .filter(result -> hasCommitted && !hasChanged(result.place()))
                    .toList();
            results.clear();
        }
        // Nothing is added to these any more.
        Changes.evict(changes.values(), 0);
        ofUnknownKeys.forEach(hasCommitted ? Intent::carryOutNow : Intent::withdraw);
        store(read);
    }

    private void store(List<Result> read) {
        read.stream()
                .collect(Collectors.groupingBy(result -> result.place().cache()))
                .forEach((cache, ofCache) -> cache.fillAtEnd(ofCache, begun.orElseThrow()));
    }
}
