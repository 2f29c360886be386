package io.throughline.client;

import io.throughline.mapstore.internal.RowChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The evictions that one member has not answered. Each of them waits, has been sent, or pauses after a failure. Not thread-safe. */
final class EvictionQueue {

    /** By then a silent owner has been dropped. The key's whole partition is evicted instead. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    record MapKey(String map, Object key) {}

    /** One key's eviction, from the direct write until it has been answered or given up. */
    static final class Eviction {

        final MapKey key;
        final long begunNanos;
        final CompletableFuture<Void> told = new CompletableFuture<>();
        final int partition;

        /** What the writes that it stands for have done, in their order. */
        final List<RowChange> changes = new ArrayList<>(1);

        boolean inOverlay;
        boolean hasFailed;
        long pauseEndNanos;

        Eviction(MapKey key, int partition, long begunNanos) {
            this.key = key;
            this.partition = partition;
            this.begunNanos = begunNanos;
        }

        boolean isOver(long nowNanos) {
            return told.isDone() || nowNanos - begunNanos >= PATIENCE_NANOS;
        }

        /** An eviction that will soon be given up would leave a later write too little time. */
        boolean canServeWriteOf(long nanos) {
            return nanos - begunNanos < PATIENCE_NANOS / 2;
        }

        private void endWith(Eviction other) {
            other.changes.addAll(other.begunNanos - begunNanos > 0 ? 0 : other.changes.size(), changes);
            changes.clear();
            Stages.whenDone(other.told, (done, never) -> told.complete(null));
        }
    }

    private final Map<MapKey, Eviction> waiting = new LinkedHashMap<>();
    private final Set<Eviction> sent = new HashSet<>();
    private final List<Eviction> paused = new ArrayList<>();

    // The calls that Hazelcast has not ended. They can outlast their evictions.
    int messages;
    int singleCalls;

    boolean isIdle() {
        return size() == 0 && messages == 0 && singleCalls == 0;
    }

    int size() {
        return waiting.size() + sent.size() + paused.size();
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    @Nullable
    Eviction waitingFor(MapKey key) {
        return waiting.get(key);
    }

    /** Of two evictions of one key, only one is sent, and its answer ends both. */
    void add(Eviction eviction) {
        waiting.merge(
                eviction.key,
                eviction,
                (one, other) -> other.begunNanos - one.begunNanos >= 0 ? merge(one, other) : merge(other, one));
    }

    /** Every eviction still ends in its own time, so a key that is written again and again collects nothing. */
    private Eviction merge(Eviction older, Eviction younger) {
        if (older.canServeWriteOf(younger.begunNanos)) {
            younger.endWith(older);
            return older;
        }
        older.endWith(younger);
        pause(older, older.begunNanos + PATIENCE_NANOS);
        return younger;
    }

    /** Returns the evictions that have waited longest, which count as sent from now on. */
    List<Eviction> take(int most) {
        List<Eviction> taken = new ArrayList<>();
        for (Iterator<Eviction> next = waiting.values().iterator(); next.hasNext() && taken.size() < most; ) {
            taken.add(next.next());
            next.remove();
        }
        sent.addAll(taken);
        return taken;
    }

    /** Returns false if the eviction has left this queue since it was sent. */
    boolean answered(Eviction eviction) {
        return sent.remove(eviction);
    }

    void pause(Eviction eviction, long endNanos) {
        eviction.hasFailed = true;
        eviction.pauseEndNanos = endNanos;
        paused.add(eviction);
    }

    /** Removes and returns the evictions that must leave, and those whose pause is over. */
    List<Eviction> remove(Predicate<Eviction> leaves, long nowNanos) {
        List<Eviction> removed = new ArrayList<>();
        waiting.values().removeIf(eviction -> leaves.test(eviction) && removed.add(eviction));
        sent.removeIf(eviction -> leaves.test(eviction) && removed.add(eviction));
        paused.removeIf(
                eviction -> (nowNanos - eviction.pauseEndNanos >= 0 || leaves.test(eviction)) && removed.add(eviction));
        return removed;
    }
}
