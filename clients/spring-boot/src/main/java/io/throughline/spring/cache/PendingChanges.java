package io.throughline.spring.cache;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The changes that one transaction has made to the caches, with its savepoints. It does no I/O. Thread-safe. */
final class PendingChanges {

    /** @param key equal for the same row, or null for the whole cache */
    private record Place(GridCache cache, @Nullable Object key) {}

    private record Step(Place place, Change change) {}

    private final List<Step> steps = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> savepoints = new IdentityHashMap<>();

    /** What is left of the steps. A cache's clearing stands before its keys. */
    private final Map<Place, Change> outcome = new LinkedHashMap<>();

    synchronized void add(@Nullable Object row, Change change) {
        Step step = new Step(new Place(change.cache(), row), change);
        steps.add(step);
        take(step);
    }

    private void take(Step step) {
        Change change = step.change();
        if (change.kind() == Change.Kind.CLEAR) {
            outcome.keySet().removeIf(place -> place.cache().equals(change.cache()));
        }
        // A result that follows the transaction's own eviction must replace the row that is still there.
        Change before = outcome.get(step.place());
        boolean replaces = change.kind() == Change.Kind.FILL && before != null && before.kind() != Change.Kind.FILL;
        outcome.put(step.place(), replaces ? change.as(Change.Kind.REFILL) : change);
    }

    /** Returns the change that decides what the transaction sees of a row, or null if it sees the row itself. */
    synchronized @Nullable Change of(GridCache cache, Object row) {
        return outcome.getOrDefault(new Place(cache, row), outcome.get(new Place(cache, null)));
    }

    synchronized List<Change> all() {
        return List.copyOf(outcome.values());
    }

    synchronized void savepoint(Object savepoint) {
        savepoints.put(savepoint, steps.size());
    }

    /** An unknown savepoint is older than the transaction's first use of a cache. */
    synchronized void rollBackTo(Object savepoint) {
        int kept = Math.min(savepoints.getOrDefault(savepoint, 0), steps.size());
        steps.subList(kept, steps.size()).clear();
        outcome.clear();
        steps.forEach(this::take);
    }
}
