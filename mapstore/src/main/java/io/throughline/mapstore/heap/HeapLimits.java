package io.throughline.mapstore.heap;

import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * How a member divides its heap. All limits are in bytes, and docs/operations/members.md#when-memory-is-short lists the main ones.
 *
 * <p>The shares add up to more than is safe, because they are rarely all in use. When they are, the entries make room: the shards have
 * their rows.
 *
 * @param heap the size of the heap
 * @param largestValue the largest {@code max-value-bytes} of any map; one such value always fits
 * @param roundsUp whether a large value may take twice its size in the heap
 */
public record HeapLimits(long heap, int largestValue, boolean roundsUp) {

    /** Entries are evicted early at this share of the heap, minus what maps and calls hold. */
    private static final double SHARE_OF_ENTRIES = 0.4;

    /** The share that {@code size} and {@code doctor} plan for entries. It leaves a sixth of their limit to maps and calls. */
    public static final double PLANNED_SHARE_OF_ENTRIES = SHARE_OF_ENTRIES * 5 / 6;

    /** Entries that nobody has asked for, such as those of an initial load, are loaded up to this share of the heap. */
    public static final double PRELOADED_SHARE_OF_ENTRIES = SHARE_OF_ENTRIES / 2;

    /** What Hazelcast's estimate of an entry lacks of the 240 bytes that were measured (docs/operations/members.md#sizing-the-heap). */
    private static final int UNCOUNTED_BYTES_OF_ENTRY = 100;

    /** The advice in each refusal of an answer for its size. */
    public static final String ASK_FOR_LESS = "Ask for fewer keys at a time";

    /** What a map takes without its record stores (docs/operations/members.md#many-maps). */
    public static final int BYTES_OF_MAP = 20 << 10;

    /** What a map takes in each partition where it has a record store, without the entries. */
    public static final int BYTES_OF_RECORD_STORE = 5 << 10;

    /** Entries and operations up to this size count as small. */
    public static final int SMALL_BYTES = 1 << 10;

    /** Covers the key and the envelope that travel with a value. */
    private static final int BYTES_AROUND_VALUE = 64 << 10;

    /**
     * G1 divides the heap into about 2,048 regions, and gives whole regions to an array of half a region or more. A value of 1 MiB then
     * takes 2 MiB. The serial and parallel collectors, whose full collections have "MarkSweep" in their names, waste nothing.
     */
    public static HeapLimits ofThisJvm(int largestValue) {
        long heap = Runtime.getRuntime().maxMemory();
        boolean compacts = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().contains("MarkSweep"));
        return new HeapLimits(heap, largestValue, !compacts && largestValue >= heap / 4096);
    }

    /** Entries, backup copies and their record stores, while calls hold {@code others} bytes and the maps themselves {@code maps}. */
    public long entries(long others, long maps) {
        return Math.max(heap / 10, (long) (heap * SHARE_OF_ENTRIES) - maps - (roundsUp ? 2 * others : others));
    }

    /** Entries exceed this only if they cannot be evicted, or not fast enough. Nothing large is added then. */
    public long entriesAtMost() {
        return heap / 2;
    }

    /** While entries are far below their limit, they may grow by this much before they are added up again. */
    public long unnoticedGrowth() {
        return heap / 64;
    }

    /** Above this, empty record stores are dropped. A member with few maps keeps them, because it would soon need them again. */
    public long spareRecordStores() {
        return heap / 16;
    }

    /** What maps keep when all their entries have gone. Further maps are refused. */
    public long maps() {
        return heap / 4;
    }

    /** Maps that need their empty record stores grow after they were admitted. Above this, they get no further record stores. */
    public long mapsAtMost() {
        return heap / 3;
    }

    /** What {@code count} entries take in the heap, given Hazelcast's estimate for them. */
    public long weightOfEntries(long estimate, int count) {
        return estimate + (long) count * UNCOUNTED_BYTES_OF_ENTRY + (roundsUp ? largePart(estimate, count) : 0);
    }

    /** How much of the estimate for {@code count} entries is due to large values. */
    public static long largePart(long estimate, int count) {
        return Math.max(0, estimate - (long) count * SMALL_BYTES);
    }

    /** Requests of clients that have not been answered, for all shards together. It also bounds a single request. */
    public long requests() {
        return share(8);
    }

    /** Values of the operations that wait in partitions, whoever sent them. Clients are slowed down well before this is reached. */
    public long operations() {
        return share(4);
    }

    /** Rows that were loaded for operations that have not ended. Further large loads wait. */
    public long loads() {
        return loadsAtMost() / 2;
    }

    /** An operation that already holds rows may go on up to this limit, so that it can end and free them. */
    public long loadsAtMost() {
        return share(8);
    }

    /** Large rows that wait to be loaded. They take no heap yet, but a longer queue would only end in timeouts. */
    public long waitingLoads() {
        return Math.max(heap / 2, loadsAtMost());
    }

    /** The values that one query reads from a shard, unless a single value is larger. */
    public int query() {
        return (int) Math.min(8 << 20, heap / 128);
    }

    /** The values and operations of unfinished read messages. Beyond this, their keys are left to single gets. */
    public long readMessages() {
        return heap / 64;
    }

    /** The backups that one member has not acknowledged. Beyond this, writes wait for that member even if it is excused. */
    public long unacknowledgedBackups() {
        return heap / 16;
    }

    /** The keys that query caches have been sent. Beyond this, the largest partitions are no longer compared with their rows. */
    public long keysOfQueryCaches() {
        return heap / 16;
    }

    /** Answers that clients have not read yet. */
    public long answers() {
        return share(4);
    }

    /** An answer that one member gathers from all members, such as that of {@code values} or {@code executeOnKeys}. */
    public long gatheredAnswer() {
        return share(8);
    }

    /** Each member's part of {@link #gatheredAnswer}. */
    public long gatheredAnswerOfOneOf(int members) {
        return Math.max(gatheredAnswer() / Math.max(1, members), (long) largestValue + BYTES_AROUND_VALUE);
    }

    private long share(int divisor) {
        return Math.max(heap / divisor / (roundsUp ? 2 : 1), (long) largestValue + BYTES_AROUND_VALUE);
    }

    /** Names a limit in an error message. */
    public String describe(long limit) {
        return String.format(
                Locale.ROOT, "%.1f MiB, the limit for a heap of %d MiB", limit / (double) (1 << 20), heap >> 20);
    }
}
