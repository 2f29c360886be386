package io.throughline.spring.cache;

import io.throughline.spring.transaction.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction has done to the caches. It evicts again all that it has changed, however it ends, because others may have cached
 * the older data meanwhile. It keeps its results to itself, and only a commit stores those that it has merely read. Thread-safe, because
 * a method that returns a future uses its cache from another thread.
 */
final class CacheTransaction implements Transaction.Participant {

    /** @param row equal for the same row, or null for the whole cache */
    record Place(GridCache cache, @Nullable Object row) {}

    /**
     * @param key as the cache's map takes it
     * @param value as the cache's map takes it
     * @param since the {@link System#nanoTime} from which a change of its key outdates it
     */
    record Result(Object key, Object value, Caller caller, long since) {}

    private final long begun;

    /** The key of each place, as its map takes it. */
    private final Map<Place, @Nullable Object> changed = new LinkedHashMap<>();

    private final Map<Place, Result> results = new HashMap<>();
    private boolean open = true;
    private boolean committed;

    CacheTransaction(long begun) {
        this.begun = begun;
    }

    /** Returns the {@link System#nanoTime} of its start. Its snapshot, and the entities that it has loaded, may be that old. */
    long begun() {
        return begun;
    }

    /** Tells whether the shared row may be older than what this transaction has written. */
    synchronized boolean hasChanged(Place place) {
        return changed.containsKey(place) || changed.containsKey(new Place(place.cache(), null));
    }

    synchronized @Nullable Result resultOf(Place place) {
        return results.get(place);
    }

    /** Returns false if the transaction has ended, and so will not evict the place. */
    synchronized boolean noteChange(Place place, @Nullable Object key) {
        if (open) {
            changed.put(place, key);
        }
        return open;
    }

    /** Returns true if the transaction has committed already, and so will not store the result. */
    synchronized boolean keep(Place place, Result result) {
        if (open) {
            results.put(place, result);
        }
        return committed;
    }

    /** The results are computed again. The changes stay, because a needless eviction costs only a miss. */
    @Override
    public synchronized void rolledBackToSavepoint() {
        results.clear();
    }

    @Override
    public void ended(boolean hasCommitted) {
        List<Runnable> steps = new ArrayList<>();
        synchronized (this) {
            if (!open) {
                return;
            }
            open = false;
            committed = hasCommitted;
            changed.forEach((place, key) -> steps.add(() -> place.cache().evictAfterTransaction(key)));
            if (hasCommitted) {
                results.forEach((place, result) -> steps.add(() -> place.cache().fillAfterTransaction(result, begun)));
            }
            changed.clear();
            results.clear();
        }
        steps.forEach(Runnable::run);
    }
}
