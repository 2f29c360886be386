package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.internal.partition.MigrationAwareService;
import com.hazelcast.internal.partition.MigrationEndpoint;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.writer.Duties.Gain;
import io.throughline.mapstore.writer.Gains;
import io.throughline.mapstore.writer.MigrationRetries;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records a partition's previous owner before this member takes the partition over.
 *
 * <p>An event listener would be told too late. The member list cannot be used either: it may still show an owner whose partitions are being
 * promoted, because Hazelcast orders the two on the master only. {@code beforeMigration} runs inside the promotion and inside the migration
 * (Hazelcast 5.7, {@code BeforePromotionOperation} and {@code MigrationOperation}). Thread-safe.
 */
public final class PartitionGains implements MigrationAwareService {

    public static final String SERVICE_NAME = "throughline:partition-gains";

    private final InternalPartitionServiceImpl partitions;
    private final Supplier<UUID> self;
    private final MemberLease lease;
    private final Gains gains;
    private final MigrationRetries migrationRetries;
    private final IntConsumer beforeGain;
    private final IntConsumer beforeServing;
    private final IntConsumer afterPromotion;

    /** Whether each partition's latest gain is a promotion. Only the partition's thread uses its element. */
    private final boolean[] promoted;

    private PartitionGains(
            MemberInternals member,
            Gains gains,
            MigrationRetries migrationRetries,
            IntConsumer beforeGain,
            IntConsumer beforeServing,
            IntConsumer afterPromotion) {
        this.partitions = member.engine().getNode().partitionService;
        this.self = () -> member.engine().getLocalMember().getUuid();
        this.lease = MemberLease.of(member.engine());
        this.gains = gains;
        this.migrationRetries = migrationRetries;
        this.beforeGain = beforeGain;
        this.beforeServing = beforeServing;
        this.afterPromotion = afterPromotion;
        this.promoted = new boolean[member.partitionCount()];
    }

    /**
     * Must be called before the member joins, so that it gains no partition unnoticed.
     *
     * @param beforeServing runs on the partition's thread, when the entries have arrived and no operation has seen them yet
     * @param afterPromotion runs just after that, if the entries are this member's own backup copies
     */
    public static void watch(
            MemberInternals member,
            Gains gains,
            MigrationRetries migrationRetries,
            IntConsumer beforeGain,
            IntConsumer beforeServing,
            IntConsumer afterPromotion) {
        member.register(
                SERVICE_NAME,
                new PartitionGains(member, gains, migrationRetries, beforeGain, beforeServing, afterPromotion));
    }

    @Override
    public void beforeMigration(PartitionMigrationEvent event) {
        if (becomesOwner(event)) {
            MigrationInfo ordered = partitions.getMigrationManager().getActiveMigration(event.getPartitionId());
            promoted[event.getPartitionId()] =
                    ordered == null || !ordered.getUid().equals(event.getMigrationUid());
            noteOwnerOf(event.getPartitionId());
            beforeGain.accept(event.getPartitionId());
        }
    }

    private static boolean becomesOwner(PartitionMigrationEvent event) {
        return event.getMigrationEndpoint() == MigrationEndpoint.DESTINATION
                && event.getNewReplicaIndex() == 0
                && event.getCurrentReplicaIndex() != 0;
    }

    /**
     * The table mostly still shows the old owner: it changes when the migration or promotion is finalized. But the master
     * removes from it who left before it promotes anyone, and publishes that when it has promoted the first of several
     * members (Hazelcast 5.7, {@code MigrationManagerImpl.RepairPartitionTableTask}).
     */
    private void noteOwnerOf(int partition) {
        @Nullable
        PartitionReplica owner = partitions.getPartition(partition, false).getOwnerReplicaOrNull();
        if (owner == null) {
            Set<UUID> holders = new MemberPartitions(partitions).holders();
            gains.leasedFor(partition, lease.leaseOfRemoved(member -> !holders.contains(member)));
            gains.orphaned(partition);
            return;
        }
        if (owner.uuid().equals(self.get())) {
            return;
        }
        // Only an ordered migration is registered as active at its destination; a promotion has no source.
        @Nullable MigrationInfo ordered = partitions.getMigrationManager().getActiveMigration(partition);
        Gain gain = ordered != null && owner.equals(ordered.getSource()) ? Gain.HANDED_OVER : Gain.INHERITED;
        if (gain == Gain.INHERITED) {
            gains.leasedFor(partition, lease.leaseOfRemoved(owner.uuid()::equals));
        }
        gains.gained(partition, owner.uuid(), gain);
    }

    /** Tells whether a partition's writes still wait for the lease of a removed owner. */
    public static boolean isLeased(NodeEngine engine, int partition) {
        PartitionGains service = engine.getServiceOrNull(SERVICE_NAME);
        return service != null && service.gains.isLeased(partition);
    }

    /** There is nothing to copy: the rows are on the shard. */
    @Override
    public @Nullable Operation prepareReplicationOperation(PartitionReplicationEvent event) {
        return null;
    }

    /** Operations of the partition are let in again after this only, however long the migration took. */
    @Override
    public void commitMigration(PartitionMigrationEvent event) {
        if (becomesOwner(event)) {
            migrationRetries.expect(event.getPartitionId());
            beforeServing.accept(event.getPartitionId());
            if (promoted[event.getPartitionId()]) {
                afterPromotion.accept(event.getPartitionId());
            }
        }
    }

    /**
     * What was noted stays: settling it needlessly costs each of the others one refused batch. At the source what was under way is run again, as it would
     * have been at the destination.
     */
    @Override
    public void rollbackMigration(PartitionMigrationEvent event) {
        if (event.getMigrationEndpoint() == MigrationEndpoint.SOURCE && event.getCurrentReplicaIndex() == 0) {
            migrationRetries.expect(event.getPartitionId());
        }
    }
}
