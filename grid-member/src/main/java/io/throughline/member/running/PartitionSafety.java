package io.throughline.member.running;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.member.health.TimeLimited;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether this member's partitions have all their backups, in sync. Hazelcast's own {@code isLocalMemberSafe} has every partition
 * compare itself with its backups: asked each second, that was a third of what an idle member does. So while the partition table
 * is settled and stays as it was, the comparison is made only now and then.
 *
 * <p>For one thread.
 */
final class PartitionSafety {

    static final Duration BETWEEN_COMPARISONS = Duration.ofSeconds(10);

    /**
     * Hazelcast gives backups 10 s. It asks the oldest member as well, and where a network that was cut has swallowed that answer, waits
     * for two minutes (Hazelcast 5.7, {@code PartitionReplicaStateChecker}).
     */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(11);

    private final BooleanSupplier settled;
    private final LongSupplier table;
    private final BooleanSupplier inSync;
    private final LongSupplier nanoTime;
    private boolean safe;
    private long safeTable;
    private long comparedNanos;

    /**
     * @param settled whether every partition has its members, and none moves
     * @param table a number that changes with the partition table
     * @param inSync compares all backups
     */
    PartitionSafety(BooleanSupplier settled, LongSupplier table, BooleanSupplier inSync, LongSupplier nanoTime) {
        this.settled = settled;
        this.table = table;
        this.inSync = inSync;
        this.nanoTime = nanoTime;
    }

    /** @param members the intended size of the cluster, at which its partitions are arranged unless a call has needed them earlier */
    static PartitionSafety of(HazelcastInstance hazelcast, int members) {
        MemberInternals member = MemberInternals.of(hazelcast);
        Supplier<Boolean> inSync = () -> member.arrangePartitionsAt(members)
                && hazelcast.getPartitionService().isLocalMemberSafe();
        return new PartitionSafety(
                new TimeLimited<>(member::isPartitionTableSafe, ANSWER_WITHIN)::get,
                member::partitionTableStamp,
                new TimeLimited<>(inSync, ANSWER_WITHIN)::get,
                System::nanoTime);
    }

    boolean isSafe() {
        long now = nanoTime.getAsLong();
        long current = table.getAsLong();
        boolean known = safe && safeTable == current && now - comparedNanos < BETWEEN_COMPARISONS.toNanos();
        if (known) {
            safe = settled.getAsBoolean();
        } else {
            safe = inSync.getAsBoolean();
            safeTable = current;
            comparedNanos = now;
        }
        return safe;
    }
}
