package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.map.impl.querycache.accumulator.Accumulator;
import com.hazelcast.map.impl.querycache.event.QueryCacheEventData;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What one query cache has been sent of one partition: the keys, each with a hash of its value. It stands in front of Hazelcast's
 * accumulator, so it sees every event, and ends with it. {@link QueryCacheHandover} gives it to the partition's next owner. Thread-safe.
 */
final class SentEntries implements InvocationHandler {

    /** What the hash table and the objects around one key take in the heap. */
    private static final int BYTES_AROUND_KEY = 112;

    private static final class Sent {
        private final long hash;
        private int missedScans;

        Sent(long hash) {
            this.hash = hash;
        }
    }

    private final Accumulator<?> accumulator;
    private final boolean withValues;
    private Map<Data, Sent> entries = new HashMap<>();
    private boolean complete;
    private boolean keepsKeys = true;
    private long bytes;

    private SentEntries(Accumulator<?> accumulator, boolean withValues) {
        this.accumulator = accumulator;
        this.withValues = withValues;
    }

    /** Begins to follow the events, unless that has begun already. */
    static SentEntries follow(PartitionAccumulatorRegistry cache, int partition) {
        return Objects.requireNonNull(behind(MapHooks.wrapAccumulator(
                cache,
                partition,
                found -> behind(found) != null
                        ? found
                        : (Accumulator<?>) Proxy.newProxyInstance(
                                Accumulator.class.getClassLoader(),
                                new Class<?>[] {Accumulator.class},
                                new SentEntries(found, cache.getInfo().isIncludeValue())))));
    }

    static @Nullable SentEntries behind(@Nullable Accumulator<?> accumulator) {
        return accumulator instanceof Proxy ? (SentEntries) Proxy.getInvocationHandler(accumulator) : null;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("accumulate") && arguments[0] instanceof QueryCacheEventData event) {
            note(event);
        }
        try {
            return method.invoke(accumulator, arguments);
        } catch (InvocationTargetException failure) {
            throw Objects.requireNonNull(failure.getCause());
        }
    }

    private synchronized void note(QueryCacheEventData event) {
        EntryEventType type = EntryEventType.getByType(event.getEventType());
        if (type == EntryEventType.CLEAR_ALL || type == EntryEventType.EVICT_ALL) {
            reset(true);
        } else if (type == EntryEventType.REMOVED || type == EntryEventType.EVICTED || type == EntryEventType.EXPIRED) {
            remove(event.getDataKey());
        } else {
            put(event.getDataKey(), event.getDataNewValue());
        }
    }

    /** @param empty true if the query cache has nothing of this partition, and false if nobody knows what it has */
    synchronized void reset(boolean empty) {
        entries = new HashMap<>();
        complete = empty;
        keepsKeys = true;
        bytes = 0;
    }

    synchronized void put(Data key, @Nullable Data value) {
        if (keepsKeys && entries.put(key, new Sent(hashOf(value))) == null) {
            bytes += BYTES_AROUND_KEY + key.totalSize();
        }
    }

    private void remove(Data key) {
        if (entries.remove(key) != null) {
            bytes -= BYTES_AROUND_KEY + key.totalSize();
        }
    }

    private static long hashOf(@Nullable Data value) {
        return value == null ? 0 : value.hash64() + value.getType();
    }

    /**
     * Returns whether the query cache needs an event for a row.
     *
     * @param value null if there is no row
     * @param matches whether the row belongs in the query cache
     */
    boolean differs(Data key, @Nullable Data value, BooleanSupplier matches) {
        long hash = hashOf(value);
        boolean held;
        synchronized (this) {
            if (!keepsKeys) {
                return false;
            }
            Sent sent = entries.get(key);
            held = sent != null;
            if (sent != null && value != null) {
                sent.missedScans = 0;
                if (withValues) {
                    return sent.hash != hash;
                }
            }
        }
        return held != (value != null && matches.getAsBoolean());
    }

    /** Makes these keys differ from any row, because nobody knows what the query cache has of them. */
    synchronized void doubt(Collection<Data> keys) {
        keys.forEach(key -> put(key, null));
    }

    /** Returns whether these are all entries that the query cache has of the partition. */
    synchronized boolean isExact() {
        return complete && keepsKeys;
    }

    synchronized List<Data> keys() {
        return List.copyOf(entries.keySet());
    }

    synchronized boolean has(Data key) {
        return entries.containsKey(key);
    }

    /** Each key counts as missed by this scan, until {@link #differs} is shown its row. */
    synchronized void beginScan() {
        entries.values().forEach(sent -> sent.missedScans++);
    }

    synchronized List<Data> missedBy(int scans) {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue().missedScans >= scans)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Frees the heap. Until the partition is emptied, nothing {@link #differs}. */
    synchronized void dropKeys() {
        entries = new HashMap<>();
        keepsKeys = false;
        bytes = 0;
    }

    /** Returns what {@link #restore} takes on another member. */
    synchronized byte[] toBytes() {
        // The objects around a key take more room than its length and its hash.
        ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(1 + bytes));
        out.put((byte) (keepsKeys ? 1 : 0));
        entries.forEach((key, sent) ->
                out.putInt(key.totalSize()).put(key.toByteArray()).putLong(sent.hash));
        return Arrays.copyOf(out.array(), out.position());
    }

    synchronized void restore(byte[] ofEarlierOwner) {
        ByteBuffer in = ByteBuffer.wrap(ofEarlierOwner);
        reset(true);
        keepsKeys = in.get() == 1;
        while (in.hasRemaining()) {
            byte[] key = new byte[in.getInt()];
            long hash = in.get(key).getLong();
            entries.put(new HeapData(key), new Sent(hash));
            bytes += BYTES_AROUND_KEY + key.length;
        }
    }

    /** Returns false if the query cache may have entries that an earlier owner has sent. */
    synchronized boolean isComplete() {
        return complete;
    }

    synchronized long bytes() {
        return bytes;
    }
}
