package io.throughline.cli.movein;

import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Lifetime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads one map of the source in pieces of bounded size. For one thread. */
final class SourceMap {

    static final int PAGE_KEYS = 1_024;
    private static final int PARTITIONS_AT_ONCE = 256;
    private static final int BATCH_BYTES = 16 << 20;
    private static final int BYTES_IN_FLIGHT = 64 << 20;

    /** @param end on this machine's clock */
    record Entry(Serialized key, Serialized value, EntryEnd end) {}

    private final RawEntries entries;
    private final Duration ahead;
    private int largestBytes;
    private int viewsAtOnce = 1;

    /** @param expectedBytes how large a value is taken to be until a larger one has come */
    SourceMap(RawEntries entries, Duration ahead, int expectedBytes) {
        this.entries = entries;
        this.ahead = ahead;
        this.largestBytes = expectedBytes;
    }

    /** Each batch has keys of many partitions, because the grid commits the writes of one partition one after the other. */
    void readAll(Consumer<List<Entry>> batches) {
        Deque<RawEntries.Cursor> open = new ArrayDeque<>(entries.cursors());
        while (!open.isEmpty()) {
            List<RawEntries.Cursor> some = Stream.generate(open::remove)
                    .limit(Math.min(open.size(), PARTITIONS_AT_ONCE))
                    .toList();
            List<Serialized> keys = new ArrayList<>();
            for (RawEntries.KeyPage page : askAll(some, cursor -> entries.keys(cursor, PAGE_KEYS / some.size()))) {
                keys.addAll(page.keys());
                if (page.next().hasMore()) {
                    open.add(page.next());
                }
            }
            Collections.shuffle(keys);
            read(keys, batches);
        }
    }

    /** Leaves out the keys that are absent or have expired. */
    void read(List<Serialized> keys, Consumer<List<Entry>> batches) {
        List<Entry> batch = new ArrayList<>();
        long bytes = 0;
        int next = 0;
        while (next < keys.size()) {
            for (Optional<RawEntries.View> view :
                    askAll(keys.subList(next, Math.min(keys.size(), next + viewsAtOnce)), entries::view)) {
                Serialized key = keys.get(next++);
                if (view.isPresent()) {
                    Serialized value = view.get().value();
                    batch.add(new Entry(
                            key,
                            value.partitionHash() == 0 ? value : Serialized.of(value.type(), value.payload()),
                            end(view.get(), ahead)));
                    bytes += value.bytes().length;
                    largestBytes = Math.max(largestBytes, value.bytes().length);
                }
            }
            viewsAtOnce = Math.max(
                    1, Math.min(Math.min(2 * viewsAtOnce, PARTITIONS_AT_ONCE), BYTES_IN_FLIGHT / largestBytes));
            if (bytes >= BATCH_BYTES || next == keys.size()) {
                batches.accept(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
    }

    static EntryEnd end(RawEntries.View view, Duration ahead) {
        Lifetime lifetime = view.lifetime();
        if (view.expirationTime() <= 0 || view.expirationTime() == Long.MAX_VALUE) {
            return EntryEnd.NEVER;
        }
        Instant expiresAt = Instant.ofEpochMilli(view.expirationTime()).minus(ahead);
        if (lifetime.maxIdleMillis() == 0 || lifetime.ttlMillis() == 0) {
            return new EntryEnd(expiresAt, lifetime.maxIdleMillis(), null);
        }
        // If an older member does not know the last write, the last read stands for it. So no entry ends early.
        long beyond = view.lastUpdateTime() > 0
                ? view.lastUpdateTime() + lifetime.ttlMillis() - view.expirationTime()
                : lifetime.ttlMillis() - lifetime.maxIdleMillis();
        return new EntryEnd(expiresAt, lifetime.maxIdleMillis(), expiresAt.plusMillis(Math.max(0, beyond)));
    }

    private static <Q, A> List<A> askAll(List<Q> questions, Function<Q, CompletableFuture<A>> ask) {
        return SourceCluster.ask(() -> questions.stream().map(ask).toList().stream()
                .map(CompletableFuture::join)
                .toList());
    }
}
