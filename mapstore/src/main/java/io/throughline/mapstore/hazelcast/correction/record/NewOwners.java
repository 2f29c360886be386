package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceImpl;
import com.hazelcast.spi.impl.eventservice.impl.EventServiceSegment;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.hazelcast.node.PartitionGains;
import io.throughline.mapstore.hazelcast.shared.PartitionOwners;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Delays migrations for the sake of new owners, in three cases. Thread-safe.
 *
 * <p>After an expulsion, the promoted members first answer the calls that have piled up. A migration would turn those calls away once more,
 * and each would pause for half a second ({@code hazelcast.invocation.retry.pause.millis}).
 *
 * <p>A partition does not migrate while a removed member's successor waits out the lease. The next owner would write at once, and even the copy
 * for a backup would overtake the writes that wait, and leave their outcome unknown.
 *
 * <p>Clients get time to add their listeners to a new member before that member owns a partition.
 * A client that connects to all members adds each listener to each member by itself, and an owner publishes events only to the
 * listeners that it has ({@code ClientListenerServiceImpl.registersLocalOnly}, Hazelcast 5.7.0). A client looks for new members once a
 * second ({@code ConnectToAllClusterMembersTask}), but partitions migrate at once. Other members forward the writes of that time to the
 * new owner, and their events are lost.
 *
 * <p>The partitions serve as usual during this wait, and copies of backups are not refused. No member can see when all clients are done,
 * so the wait has a fixed length.
 */
final class NewOwners {

    /** A second until a client connects, and the rest for TLS, a login and the listeners on a JVM that has just started. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration CATCH_UP = Duration.ofSeconds(4);

    private final NodeEngineImpl engine;
    private final Map<UUID, Long> firstOffered = new HashMap<>();
    private volatile long lastLease = System.nanoTime();

    NewOwners(NodeEngineImpl engine) {
        this.engine = engine;
    }

    /**
     * To be asked on the partition's owner.
     *
     * @throws IllegalStateException which fails the migration, if a promotion is due. The master promotes nobody while a migration waits or
     *     runs ({@code MigrationPlanTask.waitOngoingMigrations}), and plans this one again afterwards.
     */
    boolean mustWait(MigrationInfo migration, long nowNanos) {
        // A stock master would pause for 3 s after the failure.
        Member master = engine.getClusterService().getMember(migration.getMaster());
        if (master != null && MemberLease.beats(master) && PartitionOwners.isPromotionDue(engine.getNode())) {
            throw new IllegalStateException(
                    "This migration is put off until the backups of a lost member have been promoted.");
        }
        if (PartitionGains.isLeased(engine, migration.getPartitionId())) {
            lastLease = nowNanos;
            return true;
        }
        if (MemberLease.of(engine).hasExpelledWithin(CATCH_UP)) {
            return true;
        }
        PartitionReplica destination = migration.getDestination();
        return migration.getDestinationNewReplicaIndex() == 0
                && ownsNothing(destination)
                && clientsListen()
                && nowNanos - firstOffer(destination.uuid(), nowNanos) < WAIT_NANOS;
    }

    /** Returns when a migration last had to wait for a lease, or else when this member started. */
    long lastLease() {
        return lastLease;
    }

    private boolean ownsNothing(PartitionReplica member) {
        return Stream.of(engine.getNode().partitionService.getInternalPartitions())
                .noneMatch(partition -> member.equals(partition.getOwnerReplicaOrNull()));
    }

    /** A new member gets all listeners that are not local when it joins. */
    private boolean clientsListen() {
        EventServiceSegment<?> maps =
                ((EventServiceImpl) engine.getEventService()).getSegment(MapService.SERVICE_NAME, false);
        return maps != null
                && engine.getNode().getClientEngine().getClientEndpointCount() > 0
                && maps.getRegistrationIdMap().values().stream().anyMatch(listener -> listener.isLocalOnly());
    }

    private synchronized long firstOffer(UUID member, long nowNanos) {
        firstOffered.keySet().removeIf(known -> engine.getClusterService().getMember(known) == null);
        return firstOffered.computeIfAbsent(member, first -> nowNanos);
    }
}
