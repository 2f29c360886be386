package io.throughline.mapstore.feature.excuses;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The backups that one member has not acknowledged yet, each with the caller that waits for it.
 *
 * <p><b>Invariant.</b> Each caller is returned at most once: for the acknowledgement, or in its place. Hazelcast only counts
 * acknowledgements, so a second one would stand for the other, healthy backup.
 *
 * <p>Age is counted in the calls of {@link #tick}. A pause of this member therefore does not make another member look slow. Thread-safe.
 */
final class Backlog<C> {

    /** What an entry and its packet take in the heap, beside the packet's bytes. */
    private static final int BYTES_OF_ENTRY = 200;

    private final int patience;
    private final long forgetAfter;
    private final long byteLimit;
    private final Map<Long, Entry<C>> entries = new LinkedHashMap<>();
    private long ticks;
    private long tickOfNewest;
    private long added;
    private long lastAcknowledged;
    private long bytes;
    private int waiting;
    private boolean behind;

    private static final class Entry<C> {
        final long place;
        final long tick;
        final int bytes;

        @Nullable
        C caller;

        Entry(long place, long tick, int bytes, @Nullable C caller) {
            this.place = place;
            this.tick = tick;
            this.bytes = bytes;
            this.caller = caller;
        }
    }

    /**
     * @param patience after how many ticks without its acknowledgement a backup makes the member count as behind
     * @param forgetAfter after how many ticks nobody waits for a backup any more
     * @param byteLimit above which callers wait even for an excused member, which slows them down
     */
    Backlog(int patience, long forgetAfter, long byteLimit) {
        this.patience = patience;
        this.forgetAfter = forgetAfter;
        this.byteLimit = byteLimit;
    }

    /** Returns false if the caller need not wait for this backup. */
    synchronized boolean add(long id, int size, C caller, boolean excused) {
        tickOfNewest = ticks;
        bytes += size + BYTES_OF_ENTRY;
        boolean waits = !(excused && behind && !isFull());
        entries.put(id, new Entry<>(++added, ticks, size + BYTES_OF_ENTRY, waits ? caller : null));
        waiting += waits ? 1 : 0;
        return waits;
    }

    /** Returns the caller, if it still waits. */
    synchronized @Nullable C acknowledge(long id) {
        Entry<C> entry = entries.remove(id);
        if (entry == null) {
            return null;
        }
        lastAcknowledged = Math.max(lastAcknowledged, entry.place);
        forget(entry);
        return entry.caller;
    }

    private void forget(Entry<C> entry) {
        bytes -= entry.bytes;
        waiting -= entry.caller == null ? 0 : 1;
    }

    /**
     * Tells whether the member is behind. A backup that a later one has overtaken does not count, because the member is alive, and holds
     * back or has dropped only that one, as it may during a migration. Any other backup stays here however old it is, because it may
     * still take room in a queue.
     */
    synchronized boolean tick() {
        ticks++;
        behind = false;
        for (Iterator<Entry<C>> oldest = entries.values().iterator(); oldest.hasNext(); ) {
            Entry<C> entry = oldest.next();
            if (entry.place > lastAcknowledged) {
                behind = ticks - entry.tick > patience && !isIdle();
                break;
            }
            if (ticks - entry.tick > forgetAfter) {
                oldest.remove();
                forget(entry);
            }
        }
        return behind;
    }

    /** Returns the callers that need not wait any longer. The member must be excused. */
    synchronized List<C> release() {
        if (!behind || waiting == 0 || isFull()) {
            return List.of();
        }
        List<C> released = new ArrayList<>(waiting);
        for (Entry<C> entry : entries.values()) {
            if (entry.caller != null) {
                released.add(entry.caller);
                entry.caller = null;
            }
        }
        waiting = 0;
        return released;
    }

    synchronized boolean isFull() {
        return bytes > byteLimit;
    }

    /** Tells whether nobody can be waiting for the member. */
    synchronized boolean isIdle() {
        return entries.isEmpty() || ticks - tickOfNewest > forgetAfter;
    }
}
