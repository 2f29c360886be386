package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.DataAwareEntryEvent;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.query.QueryEventFilter;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.query.Predicates;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * Collects the keys that change on this member while a new query cache is being filled, and has them repaired afterwards. Hazelcast means
 * to hold their events back, but its {@code AccumulatorScannerTask} sends them every 5 s (5.7.0). The older snapshot then overwrites them.
 * Thread-safe.
 */
final class ChangesDuringFill extends EntryAdapter<Object, Object> {

    private final String map;
    private final PartitionAccumulatorRegistry cache;
    private final QueryCacheRepairs repairs;
    private final MapServiceContext context;

    /** By partition. A set stops growing when it is too large for a repair by keys. */
    private final Map<Integer, Set<Data>> changed = new HashMap<>();

    private boolean filled;

    ChangesDuringFill(
            String map, PartitionAccumulatorRegistry cache, QueryCacheRepairs repairs, MapServiceContext context) {
        this.map = map;
        this.cache = cache;
        this.repairs = repairs;
        this.context = context;
    }

    /** @param later runs work after a pause */
    void begin(Executor later, Runnable onEnd) {
        UUID listener =
                context.addLocalEventListener(this, new QueryEventFilter(null, Predicates.alwaysTrue(), false), map);
        endWhenFilled(later, () -> {
            context.removeEventListener(map, listener);
            onEnd.run();
        });
    }

    private void endWhenFilled(Executor later, Runnable onEnd) {
        boolean exists = RepublishOperation.publishersOf(map, context).contains(cache);
        if (exists && !cache.getInfo().isPublishable()) {
            later.execute(() -> endWhenFilled(later, onEnd));
            return;
        }
        synchronized (this) {
            filled = true;
            if (exists) {
                changed.forEach(this::repair);
            }
        }
        onEnd.run();
    }

    private void repair(int partition, Collection<Data> keys) {
        SentEntries sent = SentEntries.follow(cache, partition);
        if (keys.size() > QueryCacheRepairs.MOST_KEYS) {
            sent.reset(false);
        } else {
            sent.doubt(keys);
        }
        repairs.rowsChanged(map, partition, keys);
    }

    @Override
    public void onEntryEvent(EntryEvent<Object, Object> event) {
        Data key = ((DataAwareEntryEvent<?, ?>) event).getKeyData();
        note(map, context.getNodeEngine().getPartitionService().getPartitionId(key), List.of(key));
    }

    synchronized void note(String changedMap, int partition, Collection<Data> keys) {
        if (!changedMap.equals(map)) {
            return;
        }
        if (filled) {
            repair(partition, keys); // An event can arrive late.
            return;
        }
        Set<Data> known = changed.computeIfAbsent(partition, absent -> new HashSet<>());
        if (known.size() <= QueryCacheRepairs.MOST_KEYS) {
            known.addAll(keys);
        }
    }
}
