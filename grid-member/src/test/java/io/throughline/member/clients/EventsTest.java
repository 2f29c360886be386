package io.throughline.member.clients;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryEvictedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.map.listener.EntryLoadedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.query.Predicates;
import io.throughline.member.SharedGrid;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

        private void record(EntryEvent<String, Object> event) {
            events.add(new Event(event.getEventType(), event.getValue(), event.getOldValue()));
        }

        void assertNext(EntryEventType type, @Nullable Object value, @Nullable Object oldValue)
                throws InterruptedException {
            assertThat(events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo(new Event(type, value, oldValue));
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_write_that_was_stored_has_its_event_whatever_memory_holds(boolean evicted) throws Exception {
        IMap<String, Object> kv = grid.client().getMap("kv");
        Recorder recorder = new Recorder();
        UUID listener = kv.addEntryListener(recorder, key, true);
        Supplier<IMap<String, Object>> next = () -> {
            if (evicted) {
                kv.evict(key);
            }
            return kv;
        };

        next.get().set(key, "one");
        recorder.assertNext(EntryEventType.ADDED, "one", null);
        next.get().set(key, "two");
        recorder.assertNext(EntryEventType.UPDATED, "two", "one");
        Refusal.of(() -> next.get().put(key, 42));
        next.get().replace(key, "two", "three");
        recorder.assertNext(EntryEventType.UPDATED, "three", "two");
        next.get().remove(key);
        recorder.assertNext(EntryEventType.REMOVED, null, "three");
        next.get().putAll(Map.of(key, "four"));
        recorder.assertNext(EntryEventType.ADDED, "four", null);
        next.get().setAll(Map.of(key, "five"));
        recorder.assertNext(EntryEventType.ADDED, "five", null); // as in a map without a store
        next.get().put(key, "six");
        recorder.assertNext(EntryEventType.UPDATED, "six", "five");
        assertThat(next.get().get(key)).isEqualTo("six");
        assertThat(next.get().deleteAsync(key).toCompletableFuture().get()).isTrue();
        recorder.assertNext(EntryEventType.REMOVED, null, null);
        assertThat(next.get().deleteAsync(key).toCompletableFuture().get()).isFalse();
        next.get().set(key, "seven");
        recorder.assertNext(EntryEventType.ADDED, "seven", null);

        kv.removeEntryListener(listener);
    }

    @Test
    void nobody_hears_that_an_entry_leaves_memory_or_comes_back() throws InterruptedException {
        IMap<String, Object> documents = grid.client().getMap("documents");
        HazelcastJsonValue document = new HazelcastJsonValue("{\"a\": 1}");
        Recorder recorder = new Recorder();
        UUID listener = documents.addEntryListener(recorder, key, true);
        QueryCache<String, Object> cache = documents.getQueryCache(key, Predicates.equal("__key", key), true);
        documents.set(key, document);
        recorder.assertNext(EntryEventType.ADDED, document, null);

        Memory.awaitGone(documents, key);

        assertThat(cache.get(key)).isEqualTo(document);
        assertThat(documents.get(key)).isEqualTo(document);
        documents.remove(key);
        recorder.assertNext(EntryEventType.REMOVED, null, document);
        cache.destroy();
        documents.removeEntryListener(listener);
    }
}
