package io.throughline.conformance;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.map.MapEvent;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryEvictedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.map.listener.EntryLoadedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.map.listener.MapClearedListener;
import com.hazelcast.map.listener.MapEvictedListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** What a listener has heard of each key. Thread-safe. */
final class EventLog
        implements EntryAddedListener<Object, Object>,
                EntryUpdatedListener<Object, Object>,
                EntryRemovedListener<Object, Object>,
                EntryEvictedListener<Object, Object>,
                EntryExpiredListener<Object, Object>,
                EntryLoadedListener<Object, Object>,
                MapEvictedListener,
                MapClearedListener {

    /** The text of the last value of each key. A key's events arrive in order, so none can follow the event of this value. */
    static final String LAST = "last";

    /** An event does not name its call, so the values of this call carry a mark. */
    static final String BY_TRY_PUT = "-try";

    record Event(EntryEventType type, String old, String value) {

        /** A processor keeps the mark, and appends a plus. */
        boolean isMarked(String mark) {
            return value.contains(mark) && !value.contains("+");
        }
    }

    private final Map<String, List<Event>> events = new ConcurrentHashMap<>();
    private final AtomicInteger cleared = new AtomicInteger();
    private final AtomicInteger evicted = new AtomicInteger();

    List<Event> of(Object key) {
        return events.computeIfAbsent(Values.describe(key), absent -> new CopyOnWriteArrayList<>());
    }

    boolean isComplete(Object key) {
        return of(key).stream().anyMatch(event -> event.isMarked(LAST));
    }

    String sumsOfMapEvents() {
        return cleared + " cleared, " + evicted + " evicted";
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

    @Override
    public void entryEvicted(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void entryExpired(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void entryLoaded(EntryEvent<Object, Object> event) {
        add(event);
    }

    @Override
    public void mapEvicted(MapEvent event) {
        evicted.addAndGet(event.getNumberOfEntriesAffected());
    }

    private void add(EntryEvent<Object, Object> event) {
        of(event.getKey())
                .add(new Event(
                        event.getEventType(), Values.describe(event.getOldValue()), Values.describe(event.getValue())));
    }
}
