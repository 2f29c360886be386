package io.throughline.torture.clients;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.QueryCacheConfig;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryEvictedListener;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.map.listener.EventLostListener;
import com.hazelcast.query.Predicates;
import io.throughline.torture.format.KeyTable;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Observations;
import io.throughline.torture.workload.Stage;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A client that listens to the plain map and keeps a query cache of it. Nothing is promised for a query cache after a member's death, so it
 * takes a new one twice a minute. Thread-safe.
 */
public final class Observer
        implements EntryAddedListener<Object, Object>,
                EntryUpdatedListener<Object, Object>,
                EntryRemovedListener<Object, Object>,
                EntryEvictedListener<Object, Object>,
                EntryExpiredListener<Object, Object>,
                AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
    private static final int LOOKS_AT_EACH_CACHE = 15;
    private static final int LOOKS_KEPT = 3;

    /** This many events of a partition can wait while a cache is filled. */
    private static final int BUFFER_SIZE = 256;

    private final HazelcastInstance client;
    private final IMap<Object, Object> map;
    private final KeyTable keys;
    private final RunClock clock;
    private final Queue<Observations.Event> events = new ConcurrentLinkedQueue<>();
    private final Queue<Observations.Cache> caches = new ConcurrentLinkedQueue<>();
    private volatile String lastFailure = "the run was too short";

    public Observer(ClientConfig config, KeyTable keys, RunClock clock) {
        QueryCacheConfig everything = new QueryCacheConfig("all-*").setBufferSize(BUFFER_SIZE);
        everything.getEvictionConfig().setSize(Integer.MAX_VALUE);
        this.client = HazelcastClient.newHazelcastClient(config.addQueryCacheConfig(MapName.PLAIN.text(), everything));
        this.map = client.getMap(MapName.PLAIN.text());
        this.keys = keys;
        this.clock = clock;
    }

    /** Call this before the first write. */
    public void start(Stage stage) {
        map.addEntryListener(this, true);
        stage.play("query-cache", () -> {
            do {
                try {
                    watchOneCache(stage);
                } catch (RuntimeException duringAFault) {
                    lastFailure = duringAFault.toString();
                }
            } while (stage.pause(BETWEEN_LOOKS));
        });
    }

    private void watchOneCache(Stage stage) {
        Set<Integer> lossy = ConcurrentHashMap.newKeySet();
        EventLostListener losses = loss -> lossy.add(loss.getPartitionId());
        long requested = clock.now();
        QueryCache<Object, Object> cache =
                map.getQueryCache("all-" + stage.fresh(), losses, Predicates.alwaysTrue(), true);
        try {
            long filled = clock.now();
            List<Observations.Look> looks = new ArrayList<>();
            do {
                looks.add(look(cache));
            } while (looks.size() < LOOKS_AT_EACH_CACHE && stage.pause(BETWEEN_LOOKS));
            looks.subList(0, Math.max(0, looks.size() - LOOKS_KEPT)).clear();
            caches.add(new Observations.Cache(requested, filled, List.copyOf(looks), Set.copyOf(lossy)));
        } finally {
            cache.destroy();
        }
    }

    private Observations.Look look(QueryCache<Object, Object> cache) {
        long begun = clock.now();
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<Object, Object> entry : cache.entrySet()) {
            String name = name(entry.getKey());
            if (Workload.ofKey(name) == Workload.WATCHED) {
                values.put(name, text(entry.getValue()));
            }
        }
        return new Observations.Look(begun, clock.now(), values);
    }

    @Override
    public void entryAdded(EntryEvent<Object, Object> event) {
        entryUpdated(event);
    }

    @Override
    public void entryUpdated(EntryEvent<Object, Object> event) {
        events.add(new Observations.Event(name(event.getKey()), text(event.getValue()), false, clock.now()));
    }

    @Override
    public void entryRemoved(EntryEvent<Object, Object> event) {
        events.add(new Observations.Event(name(event.getKey()), Observations.Event.REMOVED, false, clock.now()));
    }

    /** An application's evict deletes the row of a plain map. */
    @Override
    public void entryEvicted(EntryEvent<Object, Object> event) {
        entryRemoved(event);
    }

    @Override
    public void entryExpired(EntryEvent<Object, Object> event) {
        events.add(new Observations.Event(name(event.getKey()), text(event.getOldValue()), true, clock.now()));
    }

    private String name(Object key) {
        return keys.name(KeyTexts.text(key)).intern();
    }

    /** A missing value becomes a text that nobody has written. */
    private static String text(@Nullable Object value) {
        return String.valueOf(ValueTexts.text(value)).intern();
    }

    public Observations observations() {
        return new Observations(clock.now(), List.copyOf(events), List.copyOf(caches));
    }

    /** Says so if there is no query cache to check. */
    public List<String> ailments() {
        return caches.isEmpty() ? List.of("no query cache could be read: " + lastFailure) : List.of();
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
