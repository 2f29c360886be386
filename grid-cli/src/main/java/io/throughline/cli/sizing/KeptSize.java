package io.throughline.cli.sizing;

import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.member.doctor.CacheSize;

/**
 * Calculates the memory for maps with {@code keep-for}. Only its owner keeps an entry, so it is counted once. The copies of recent puts
 * and loads come on top of that, because they end after the time to live as in every map.
 *
 * @param recent the entries that were written or loaded within one time to live
 * @param entries how many entries are kept; 0 without {@code keep-for}
 * @param preloaded whether {@code initial-load} must have room for all of them
 */
public record KeptSize(CacheSize recent, long entries, boolean preloaded) {

    /** A kept entry has two more longs: when it was last used, and when its store began. */
    private static final int EXTRA_BYTES = 2 * Long.BYTES;

    /** A tenth of an initial load's share is left for uneven partitions and the collector's own space. */
    private static final double PRELOADED_SHARE_OF_HEAP = 0.9 * HeapLimits.PRELOADED_SHARE_OF_ENTRIES;

    private static final long MEBIBYTE = 1L << 20;

    public long entryBytes() {
        return recent.entryBytes() + EXTRA_BYTES;
    }

    /** @throws ArithmeticException if the entries take more bytes than a long can count */
    public long bytes() {
        return Math.multiplyExact(entries, entryBytes());
    }

    /** Returns the bytes of kept and recent entries on all members. */
    public long totalBytes() {
        return Math.addExact(recent.totalBytes(), bytes());
    }

    public long bytesOfOneMember() {
        return (totalBytes() + recent.members() - 1) / recent.members();
    }

    /** Returns what to give as -Xmx, in whole MiB. If a member is lost, the others load its entries again and have room for them. */
    public long heapOfOneMember() {
        double afterLoss = (double) bytes() / Math.max(1, recent.members() - 1) / HeapLimits.PLANNED_SHARE_OF_ENTRIES;
        double atStart = preloaded ? (double) bytes() / recent.members() / PRELOADED_SHARE_OF_HEAP : 0;
        double heap = Math.max(afterLoss, atStart) + recent.heapOfEntries();
        return Math.max(recent.heapOfOneMember(), (long) Math.ceil(heap / MEBIBYTE) * MEBIBYTE);
    }
}
