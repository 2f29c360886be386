package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.instance.impl.Node;
import java.util.stream.Stream;

/** Compares a member's partition table with its member list. Stateless. */
public final class PartitionOwners {

    private PartitionOwners() {}

    /** Tells whether the table names an owner that has left. A partition without any owner is being promoted already. */
    public static boolean isPromotionDue(Node node) {
        return Stream.of(node.partitionService.getInternalPartitions())
                .map(partition -> partition.getOwnerReplicaOrNull())
                .anyMatch(owner -> owner != null && node.getClusterService().getMember(owner.uuid()) == null);
    }
}
