package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.InternalPartitionService;
import com.hazelcast.internal.partition.PartitionReplica;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.writer.Ownership.State;
import io.throughline.mapstore.writer.PartitionTable;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Reads a member's partition table without waiting for partitions to be assigned. Thread-safe. */
public record MemberPartitions(InternalPartitionService partitions) implements PartitionTable {

    public static PartitionTable of(MemberInternals member) {
        return new MemberPartitions(member.engine().getPartitionService());
    }

    @Override
    public State stateOf(int partition) {
        InternalPartition state = partitions.getPartition(partition, false);
        // The flag before the owner: it is set before a migration begins and cleared after the table has changed.
        boolean migrating = state.isMigrating();
        if (!state.isLocal()) {
            return State.NOT_MINE;
        }
        return migrating || state.isMigrating() ? State.MIGRATING : State.MINE;
    }

    @Override
    public Set<UUID> holders() {
        Set<UUID> holders = new HashSet<>();
        for (InternalPartition partition : partitions.getInternalPartitions()) {
            for (PartitionReplica replica : partition.getReplicasCopy()) {
                if (replica != null) {
                    holders.add(replica.uuid());
                }
            }
        }
        return holders;
    }
}
