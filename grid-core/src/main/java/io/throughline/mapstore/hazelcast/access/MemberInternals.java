package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.impl.PartitionServiceState;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.servicemanager.impl.ServiceManagerImpl;
import io.throughline.mapstore.common.PeriodicTask;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Tells the state of a member and of its partitions, where Hazelcast's public API does not. Thread-safe. */
public final class MemberInternals {

    private final Node node;

    private MemberInternals(Node node) {
        this.node = node;
    }

    /** @throws HazelcastException if the instance is a client */
    public static MemberInternals of(HazelcastInstance hazelcast) {
        if (hazelcast instanceof HazelcastInstanceProxy proxy) {
            return new MemberInternals(proxy.getOriginal().node);
        }
        if (hazelcast instanceof HazelcastInstanceImpl member) {
            return new MemberInternals(member.node);
        }
        throw new HazelcastException(hazelcast.getClass().getName() + " is not a Hazelcast member");
    }

    /** Only the package {@code hazelcast} and its subpackages may use the engine. */
    public NodeEngineImpl engine() {
        return node.getNodeEngine();
    }

    public HazelcastInstance hazelcast() {
        return engine().getHazelcastInstance();
    }

    public boolean isJoined() {
        return node.getClusterService().isJoined();
    }

    /** As {@link #isJoined}, but false for a member that has founded a cluster only because a secure grid has turned it away. */
    public boolean isAdmitted() {
        return isJoined() && node.getNodeExtension().isStartCompleted();
    }

    public int clusterSize() {
        return node.getClusterService().getSize();
    }

    /** How many members own partitions. */
    public int partitionOwners() {
        return node.partitionService.getMemberPartitionsMap().size();
    }

    /** Unlike Hazelcast's {@code Partition.getOwner}, this does not make a cluster arrange its partitions. */
    public IntStream ownedPartitions() {
        return IntStream.range(0, partitionCount())
                .filter(partition ->
                        node.partitionService.getPartition(partition, false).isLocal());
    }

    /**
     * Has a new cluster arrange its partitions if it has this many members. An earlier arrangement would have to migrate to the others.
     *
     * @return false if this member still waits for that arrangement
     */
    public boolean arrangePartitionsAt(int members) {
        if (node.partitionService.isPartitionAssignmentDone() || clusterSize() < members) {
            return true;
        }
        node.partitionService.firstArrangement();
        return node.partitionService.isPartitionAssignmentDone();
    }

    public int partitionCount() {
        return node.partitionService.getPartitionCount();
    }

    /** A number that changes whenever the partition table does. */
    public long partitionTableStamp() {
        return node.partitionService.getPartitionStateStamp();
    }

    /** Whether every partition has all its replicas, and none is migrating. This may wait for an answer of the oldest member. */
    public boolean isPartitionTableSafe() {
        return node.partitionService.getPartitionReplicaStateChecker().getPartitionTableState()
                == PartitionServiceState.SAFE;
    }

    public boolean hasOngoingMigration() {
        return node.partitionService.hasOnGoingMigration();
    }

    /** @param replica 0 for the owner, 1 and more for the backups */
    public Optional<Address> replicaAddress(int partition, int replica) {
        return Optional.ofNullable(
                node.partitionService.getPartition(partition, false).getReplicaAddress(replica));
    }

    /** How many calls this member has made or passed on that have no answer yet. Hazelcast's own calls count too. */
    public int pendingInvocations() {
        return engine().getOperationService().getInvocationRegistry().size();
    }

    /**
     * Runs a task on one of Hazelcast's threads at every interval, until the member shuts down.
     *
     * @param name as for a {@link PeriodicTask}
     */
    public void repeat(String name, Runnable task, Duration interval) {
        long millis = interval.toMillis();
        Runnable round = new PeriodicTask(name, () -> !engine().isRunning()).around(task);
        var unused =
                engine().getExecutionService().scheduleWithRepetition(round, millis, millis, TimeUnit.MILLISECONDS);
    }

    public void register(String name, Object service) {
        ((ServiceManagerImpl) engine().getServiceManager()).registerService(name, service);
    }
}
