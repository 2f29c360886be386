package io.throughline.member.clients;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryEvictedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.map.listener.EntryLoadedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import io.throughline.member.SharedGrid;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Entry events: one for each write that was stored, none for one that was refused. */
@ExtendWith(SharedGrid.Once.class)
class EventsTest {

    private final SharedGrid grid;
    private final String key;

    EventsTest(SharedGrid grid) {
        this.grid = grid;
        this.key = grid.freshKey();
    }

    private record Event(
            EntryEventType type,
            @Nullable Object value,
            @Nullable Object oldValue) {}

    /** Asks for every kind of event. */
    private static final class Recorder
            implements EntryAddedListener<String, Object>,
                    EntryUpdatedListener<String, Object>,
                    EntryRemovedListener<String, Object>,
                    EntryEvictedListener<String, Object>,
                    EntryExpiredListener<String, Object>,
                    EntryLoadedListener<String, Object> {

        private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        private final long created = System.nanoTime();

        private void record(EntryEvent<String, Object> event) {
            events.add(new Event(event.getEventType(), event.getValue(), event.getOldValue()));
        }

        /** Skips an expiry that the test does not wait for, unless it came too early. */
        void assertNext(EntryEventType type, @Nullable Object value, @Nullable Object oldValue)
                throws InterruptedException {
            Event next;
            do {
                next = events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            } while (next != null
                    && next.type() == EntryEventType.EXPIRED
                    && next.type() != type
                    && Memory.mayHaveExpired(created));
            assertThat(next).isEqualTo(new Event(type, value, oldValue));
        }

        @Override
        public void entryAdded(EntryEvent<String, Object> event) {
            record(event);
        }

        @Override
        public void entryUpdated(EntryEvent<String, Object> event) {
            record(event);
        }

        @Override
        public void entryRemoved(EntryEvent<String, Object> event) {
            record(event);
        }

        @Override
        public void entryEvicted(EntryEvent<String, Object> event) {
            record(event);
        }

        @Override
        public void entryExpired(EntryEvent<String, Object> event) {
            record(event);
        }

        @Override
        public void entryLoaded(EntryEvent<String, Object> event) {
            record(event);
        }
    }

    /** Evict and delete have an event only for an entry in memory. This put has the same event whether or not the entry has expired. */
    private void keepInMemory(IMap<String, Object> map, Recorder recorder, String value) throws InterruptedException {
        map.put(key, value, 1, TimeUnit.HOURS);
        recorder.assertNext(EntryEventType.UPDATED, value, value);
    }

    @Test
    void each_write_that_was_stored_has_its_event() throws InterruptedException {
        IMap<String, Object> kv = grid.client().getMap("kv");
        Recorder recorder = new Recorder();
        UUID listener = kv.addEntryListener(recorder, key, true);

        kv.set(key, "one");
        recorder.assertNext(EntryEventType.ADDED, "one", null);
        kv.put(key, "two", 1, TimeUnit.HOURS);
        recorder.assertNext(EntryEventType.UPDATED, "two", "one");
        Refusal.of(() -> kv.put(key, 42));
        kv.replace(key, "two", "three");
        recorder.assertNext(EntryEventType.UPDATED, "three", "two");
        kv.remove(key);
        recorder.assertNext(EntryEventType.REMOVED, null, "three");
        kv.putAll(Map.of(key, "four"));
        recorder.assertNext(EntryEventType.ADDED, "four", null);
        keepInMemory(kv, recorder, "four");
        kv.evict(key);
        recorder.assertNext(EntryEventType.EVICTED, null, "four");
        assertThat(kv.get(key)).isEqualTo("four");
        recorder.assertNext(EntryEventType.LOADED, "four", null);
        keepInMemory(kv, recorder, "four");
        kv.delete(key);
        recorder.assertNext(EntryEventType.REMOVED, null, "four");

        assertThat(recorder.events).isEmpty();
        kv.removeEntryListener(listener);
    }

    /** Hazelcast tells what it finds in memory; {@code put} and {@code remove} look the row up. */
    @Test
    void of_a_row_that_has_left_memory_put_and_remove_tell_the_old_value() throws Exception {
        IMap<String, Object> kv = grid.client().getMap("kv");
        kv.set(key, "zero", 1, TimeUnit.HOURS);
        kv.evict(key);
        Recorder recorder = new Recorder();
        UUID listener = kv.addEntryListener(recorder, key, true);

        kv.set(key, "one", 1, TimeUnit.HOURS);
        recorder.assertNext(EntryEventType.ADDED, "one", null);
        kv.evict(key);
        recorder.assertNext(EntryEventType.EVICTED, null, "one");
        kv.setAll(Map.of(key, "two"));
        recorder.assertNext(EntryEventType.ADDED, "two", null);
        keepInMemory(kv, recorder, "two");
        kv.evict(key);
        recorder.assertNext(EntryEventType.EVICTED, null, "two");
        kv.put(key, "three", 1, TimeUnit.HOURS);
        recorder.assertNext(EntryEventType.UPDATED, "three", "two");
        kv.evict(key);
        recorder.assertNext(EntryEventType.EVICTED, null, "three");
        kv.remove(key);
        recorder.assertNext(EntryEventType.REMOVED, null, "three");

        kv.set(key, "four", 1, TimeUnit.HOURS);
        recorder.assertNext(EntryEventType.ADDED, "four", null);
        kv.evict(key);
        recorder.assertNext(EntryEventType.EVICTED, null, "four");
        assertThat(kv.deleteAsync(key).toCompletableFuture().get()).isFalse();
        assertThat(kv.get(key)).isNull();
        kv.set(key, "five");
        recorder.assertNext(EntryEventType.ADDED, "five", null);
        kv.removeEntryListener(listener);
    }

    @Test
    void expiry_and_refill_have_their_events() throws InterruptedException {
        IMap<String, Object> documents = grid.client().getMap("documents");
        HazelcastJsonValue document = new HazelcastJsonValue("{\"a\": 1}");
        Recorder recorder = new Recorder();
        UUID listener = documents.addEntryListener(recorder, key, true);

        documents.set(key, document);
        recorder.assertNext(EntryEventType.ADDED, document, null);
        // An expired entry is noticed by the next one who asks for it, or by a cleaner that comes round now and then.
        Memory.awaitGone(documents, key);
        assertThat(documents.get(key)).isEqualTo(document);
        recorder.assertNext(EntryEventType.EXPIRED, null, document);
        recorder.assertNext(EntryEventType.LOADED, document, null);

        documents.removeEntryListener(listener);
    }
}
