package io.throughline.cli.audit;

/**
 * Decides how many partitions the next query of the members' memory covers. Keys are spread evenly, so the partitions that were read
 * tell what the others hold. A small map then takes a handful of calls, and a large one is read a partition at a time. Asking for the
 * map's size instead would wait behind the stores of a failing shard. No I/O; not thread-safe.
 */
final class PartitionsPerCall {

    static final long ENTRIES = RowsWalk.PAGE;
    static final long BYTES = 1 << 20;

    /** A few partitions are a poor sample, so a call covers at most this many times the partitions that were read before. */
    private static final long GROWTH = 4;

    private long partitions;
    private long entries;
    private long bytes;

    int next() {
        long fitting = Math.min(partitions * ENTRIES / Math.max(1, entries), partitions * BYTES / Math.max(1, bytes));
        return (int) Math.max(1, Math.min(partitions * GROWTH, fitting));
    }

    void read(int morePartitions, long moreEntries, long moreBytes) {
        partitions += morePartitions;
        entries += moreEntries;
        bytes += moreBytes;
    }
}
