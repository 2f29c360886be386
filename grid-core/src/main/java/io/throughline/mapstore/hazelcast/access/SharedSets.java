package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.map.IMap;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.throughline.mapstore.internal.Lists;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets a client's concurrent sets of different keys share {@link WriteMessage}s. Each partition has one message under way, and the sets that
 * arrive meanwhile share the next. A message only ever brings success. Any other key becomes a single set, so it waits for its own lock and
 * gets its own error. If one key of a message fails, the others may therefore be stored twice. The client must have no Near Cache of the map. Thread-safe.
 */
public final class SharedSets {

    /** A member gathers at most twice as much for one partition. */
    private static final int ENOUGH_BYTES = 32 << 10;

    private record Entry(Data key, Data value, CompletableFuture<Void> stored) {}

    private final HazelcastInstance client;
    private final SerializationService serialization;
    private final CacheWriter writer;
    private final Map<Integer, Line> lines = new ConcurrentHashMap<>();

    public SharedSets(HazelcastInstance client, IMap<Object, Object> map) {
        this.client = client;
        this.serialization = ((SerializationServiceSupport) client).getSerializationService();
        this.writer = new CacheWriter(client, map);
    }

    /** The caller must wait for the result before it sets the same key again. */
    public CompletableFuture<Void> set(Object key, Object value) {
        Entry entry = new Entry(serialization.toData(key), serialization.toData(value), new CompletableFuture<>());
        if (entry.value().totalSize() > ENOUGH_BYTES) {
            setAlone(entry);
        } else {
            int partition =
                    client.getPartitionService().getPartition(entry.key()).getPartitionId();
            Line line = lines.computeIfAbsent(partition, Line::new);
            if (line.add(entry)) {
                line.sendNext();
            }
        }
        return entry.stored();
    }

    private void setAlone(Entry entry) {
        var _ = writer.set(entry.key(), entry.value(), 0)
                .whenCompleteAsync(
                        (_, failure) -> {
                            if (failure == null) {
                                entry.stored().complete(null);
                            } else {
                                entry.stored().completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
    }

    /** The sets of one partition. */
    private final class Line {

        private final int partition;
        private final Queue<Entry> waiting = new ArrayDeque<>();
        private boolean sending;

        Line(int partition) {
            this.partition = partition;
        }

        /** Returns whether the caller must send. */
        synchronized boolean add(Entry entry) {
            waiting.add(entry);
            boolean wasIdle = !sending;
            sending = true;
            return wasIdle;
        }

        private synchronized List<Entry> takeNext() {
            List<Entry> taken = new ArrayList<>();
            int bytes = 0;
            while (!waiting.isEmpty() && taken.size() < WriteMessage.MOST_KEYS && bytes <= ENOUGH_BYTES) {
                taken.add(waiting.remove());
                bytes += taken.getLast().value().totalSize();
            }
            sending = !taken.isEmpty();
            return taken;
        }

        void sendNext() {
            for (List<Entry> entries = takeNext(); !entries.isEmpty(); entries = takeNext()) {
                UUID owner = writer.receiverOf(partition);
                if (owner != null) {
                    send(owner, entries);
                    return;
                }
                entries.forEach(SharedSets.this::setAlone);
            }
        }

        private void send(UUID owner, List<Entry> entries) {
            var _ = writer.setAt(owner, Lists.map(entries, Entry::key), Lists.map(entries, Entry::value), true)
                    .whenCompleteAsync(
                            (outcomes, failure) -> {
                                for (int index = 0; index < entries.size(); index++) {
                                    if (failure == null && WriteMessage.WRITTEN.equals(outcomes.get(index))) {
                                        entries.get(index).stored().complete(null);
                                    } else {
                                        setAlone(entries.get(index));
                                    }
                                }
                                sendNext();
                            },
                            Runnable::run);
        }
    }
}
