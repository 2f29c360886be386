package io.throughline.mapstore.writer;

import io.throughline.mapstore.writer.Duties.Gain;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Tells a member's writers of the partitions that it gains.
 *
 * <p>Where partitions can move between shards, all writers are told, because the earlier owner may have known newer routes than this
 * member does. For the same reason, a writer that is told only from now on also hears of the earlier gains. Thread-safe.
 */
public final class Gains {

    private final Membership membership;
    private final Duration ttl;
    private final PartitionTimes leases = new PartitionTimes();
    private final Map<ShardWriter, IntPredicate> writers = new HashMap<>();
    private UUID self;
    private Duties all = new Duties();

    /** @param ttl the longest time for which a map keeps an entry in memory */
    public Gains(Membership membership, Duration ttl) {
        this.ttl = ttl;
        this.membership = membership;
        this.self = membership.self();
    }

    /** Tells a writer of the past and future gains of these partitions. */
    public synchronized void tell(ShardWriter writer, IntPredicate partitions) {
        IntPredicate told = writers.getOrDefault(writer, partition -> false);
        all().passOn(writer.duties(), partitions.and(told.negate()));
        writers.put(writer, partitions);
    }

    /** Notes for how long the removed owner of a partition may still serve it. This must come before the gain. */
    public void leasedFor(int partition, Duration lease) {
        leases.begin(partition, lease);
    }

    /**
     * Returns how long the writes of an inherited partition have to wait, when its owner has just been fenced. That owner can load nothing
     * any more, so its memory is empty after one time to live, even if its lease lasts longer.
     */
    public Duration waitAfterFence(int partition) {
        Duration lease = leases.left(partition);
        return lease.compareTo(ttl) < 0 ? lease : ttl;
    }

    /** Tells whether a removed owner may still serve the partition. */
    public synchronized boolean isLeased(int partition) {
        return leases.runs(partition) && writersOf(partition).anyMatch(writer -> !writer.isDoneWith(partition));
    }

    public synchronized void forget(ShardWriter writer) {
        writers.remove(writer);
    }

    /** As {@link ShardWriter#gained}. */
    public synchronized void gained(int partition, UUID from, Gain gain) {
        all().gained(partition, from, gain);
        writersOf(partition).forEach(writer -> writer.gained(partition, from, gain));
    }

    /** As {@link ShardWriter#orphaned}. */
    public synchronized void orphaned(int partition) {
        all().orphaned(partition);
        writersOf(partition).forEach(writer -> writer.orphaned(partition));
    }

    private Stream<ShardWriter> writersOf(int partition) {
        return writers.entrySet().stream()
                .filter(writer -> writer.getValue().test(partition))
                .map(Map.Entry::getKey);
    }

    /** After a merge the member begins with nothing, as each {@link WriterSession} does. */
    private Duties all() {
        UUID now = membership.self();
        if (!now.equals(self)) {
            self = now;
            all = new Duties();
        }
        return all;
    }
}
