package io.throughline.spring.cache;

import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.spring.cache.Changes.Change;
import io.throughline.spring.cache.Changes.Place;
import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.MethodRun.Ending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a method has announced that it will put or evict. If the method returns, Spring's own calls decide what is evicted. If it
 * fails, Spring makes no call, although the data may have changed, so everything is evicted. Thread-safe.
 */
final class MethodChanges implements MethodRun.Participant {

    private final Supplier<@Nullable CacheTransaction> outerTransaction;
    private final Map<Place, Change> announced = new HashMap<>();
    private final Set<Place> evictedBefore = new HashSet<>();
    private final List<Change> evictedAfter = new ArrayList<>();

    /** These cover a whole cache, because only the method's result tells the key. */
    private final List<Intent> ofUnknownKeys = new ArrayList<>();

    MethodChanges(Supplier<@Nullable CacheTransaction> outerTransaction) {
        this.outerTransaction = outerTransaction;
    }

    /** Returns false if the place has been announced already. */
    synchronized boolean announce(Change change) {
        return announced.putIfAbsent(change.place(), change) == null;
    }

    synchronized void announceUnknownKey(Intent intent) {
        ofUnknownKeys.add(intent);
    }

    /** The caller must see to the end of the change's intent. */
    synchronized @Nullable Change take(Place place) {
        return announced.remove(place);
    }

    /** Others may cache the older data again while the method runs. */
    synchronized void evictedBefore(Place place) {
        evictedBefore.add(place);
    }

    synchronized void evictedAfter(Change change) {
        evictedAfter.add(change);
    }

    @Override
    public void ended(Ending ending) {
        List<Change> open;
        List<Change> done;
        List<Intent> unknown;
        Set<Place> before;
        synchronized (this) {
            open = List.copyOf(announced.values());
            done = List.copyOf(evictedAfter);
            unknown = List.copyOf(ofUnknownKeys);
            before = Set.copyOf(evictedBefore);
            List.of(announced.values(), evictedAfter, ofUnknownKeys).forEach(items -> items.clear());
        }
        boolean failed = ending == Ending.FAILED || ending == Ending.FAILED_AFTER_COMMIT;
        CacheTransaction transaction = failed ? outerTransaction.get() : null;
        List<Change> due = new ArrayList<>(done);
        for (Change change : open) {
            if (!failed && !(ending == Ending.RETURNED && before.contains(change.place()))) {
                change.intent().withdraw();
            } else if (transaction == null || !transaction.note(change)) {
                due.add(change);
            }
        }
        Changes.evict(due, due.size() == done.size() ? 1 : 0);
        for (Intent intent : unknown) {
            if (ending == Ending.FAILED_AFTER_COMMIT) {
                intent.carryOutNow();
            } else if (transaction == null || !transaction.noteUnknownKey(intent)) {
                intent.withdraw();
            }
        }
    }
}
