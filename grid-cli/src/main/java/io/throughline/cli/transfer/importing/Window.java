package io.throughline.cli.transfer.importing;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Limits the entries that an import has in flight: by number, by bytes, and to one for each key. An entry that is larger
 * than the whole window goes alone.
 *
 * <p>When the grid is overloaded, the window shrinks to half, and it grows back slowly as entries are written, like TCP's
 * congestion window. Thread-safe; one thread waits, and any thread releases.
 */
final class Window {

    /** Enough to fill the members' batches with large values, and a small part of the smallest sensible heap of a member. */
    private static final long MOST_BYTES = 16 << 20;

    /** The client holds an entry as text and as a serialized message, and the reader needs room for the next line. */
    private static final int HEAP_PER_BYTE = 16;

    /** The share of its full size that the window regains for each windowful of written entries. */
    private static final double GROWTH = 1.0 / 32;

    private final int mostEntries;
    private final long mostBytes;
    private final Duration longestSilence;
    private final Set<Object> keys = new HashSet<>();
    private long bytes;
    private double share = 1;
    private long admitted;
    private long admittedWhenShrunk;
    private boolean abandoned;

    /** @param longestSilence how long to wait when no entry at all finishes */
    Window(int mostEntries, long heapBytes, Duration longestSilence) {
        this.mostEntries = mostEntries;
        this.mostBytes = Math.min(MOST_BYTES, heapBytes / HEAP_PER_BYTE);
        this.longestSilence = longestSilence;
    }

    /** The place of one entry in the window. */
    record Slot(Object key, long bytes, long number) {}

    /** Waits until the entry fits, or until the window is abandoned. */
    synchronized Slot acquire(Object key, long entryBytes) throws InterruptedException, TimeoutException {
        await(() -> keys.isEmpty() || (!keys.contains(key) && fits(entryBytes)));
        keys.add(key);
        bytes += entryBytes;
        return new Slot(key, entryBytes, ++admitted);
    }

    private boolean fits(long entryBytes) {
        return keys.size() + 1 <= share * mostEntries && bytes + entryBytes <= share * mostBytes;
    }

    synchronized void release(Slot slot) {
        if (slot.number() > admittedWhenShrunk) {
            share = Math.min(1, share + GROWTH * part(slot) / share);
        }
        keys.remove(slot.key());
        bytes -= slot.bytes();
        notifyAll();
    }

    /** The entries that were in flight together are refused together, so they shrink the window only once. */
    synchronized void overloaded(Slot slot) {
        if (slot.number() > admittedWhenShrunk) {
            share = Math.max(share / 2, part(slot));
            admittedWhenShrunk = admitted;
        }
    }

    /** The share of the full window that the entry takes. */
    private double part(Slot slot) {
        return Math.min(1, Math.max(1.0 / mostEntries, (double) slot.bytes() / mostBytes));
    }

    synchronized void awaitEmpty() throws InterruptedException, TimeoutException {
        await(keys::isEmpty);
    }

    /** Ends all waiting, now and later. It allocates nothing, so it works with a full heap. */
    synchronized void abandon() {
        abandoned = true;
        notifyAll();
    }

    private void await(BooleanSupplier condition) throws InterruptedException, TimeoutException {
        long lastAnswer = System.nanoTime();
        int inFlight = keys.size();
        while (!abandoned && !condition.getAsBoolean()) {
            if (keys.size() < inFlight) {
                inFlight = keys.size();
                lastAnswer = System.nanoTime();
            }
            long left = longestSilence.toNanos() - (System.nanoTime() - lastAnswer);
            if (left <= 0) {
                throw new TimeoutException("the grid has not answered for " + longestSilence.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }
}
