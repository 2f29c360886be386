package io.throughline.conformance;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.map.MapEvent;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.map.listener.MapClearedListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** What a listener has heard of each key. It leaves out the events of {@link IntendedDifference#MEMORY_IS_A_CACHE}. Thread-safe. */
final class EventLog
        implements EntryAddedListener<Object, Object>,
                EntryUpdatedListener<Object, Object>,
                EntryRemovedListener<Object, Object>,
                MapClearedListener {

    /** The text of the last value of each key. A key's events arrive in order, so none can follow the event of this value. */
    static final String LAST = "last";

    /** An event does not name its call, so the values of these two calls carry a mark. */
    static final String BY_SET = "-set";

    static final String BY_TRY_PUT = "-try";

    record Event(EntryEventType type, String old, String value) {

        /** On stock members, only the event of a delete lacks the removed value. */
        boolean isOfDelete() {
            return type == EntryEventType.REMOVED && old.equals("null");
        }

        /** A processor keeps the mark, and appends a plus. */
        boolean isMarked(String mark) {
            return value.contains(mark) && !value.contains("+");
        }
    }

    private final Map<String, List<Event>> events = new ConcurrentHashMap<>();
    private final AtomicInteger cleared = new AtomicInteger();

    List<Event> of(Object key) {
        return events.computeIfAbsent(Values.describe(key), absent -> new CopyOnWriteArrayList<>());
    }

    boolean isComplete(Object key) {
        return of(key).stream().anyMatch(event -> event.isMarked(LAST));
    }

    int clearedEntries() {
        return cleared.get();
    }

    @Override
    public void entryAdded(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void entryUpdated(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void entryRemoved(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void mapCleared(MapEvent event) {
        cleared.addAndGet(event.getNumberOfEntriesAffected());
    }

    private void add(EntryEvent<Object, Object> event) {
        of(event.getKey())
                .add(new Event(
                        event.getEventType(), Values.describe(event.getOldValue()), Values.describe(event.getValue())));
    }
}
