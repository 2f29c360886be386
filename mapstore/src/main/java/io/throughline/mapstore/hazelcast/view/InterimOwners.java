package io.throughline.mapstore.hazelcast.view;

import com.hazelcast.client.impl.ClusterViewListenerService;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.ClientAddClusterViewListenerCodec;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.PartitionReplica;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps clients from sending calls to a member that they know to be removed. Hazelcast 5.7.0 sends the new partition table only when all
 * backups are promoted, and up to 0.5 s after that ({@code ClusterViewListenerService}). A Java client keeps its connection to the removed
 * member, so its puts of that time would fail as unknown.
 *
 * <p>Just before the new member list, a member therefore sends a table in which it owns the lost partitions itself. It passes those calls on
 * once the partitions have their new owners. Stateless.
 */
public final class InterimOwners {

    private static final Logger log = LoggerFactory.getLogger(InterimOwners.class);
    private static final String VERSION = "partitionTableVersion";

    private InterimOwners() {}

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void link() throws ReflectiveOperationException {
        PrivateFields.require(ClusterViewListenerService.class, VERSION);
    }

    /** Does nothing if every partition has a living owner. It takes no lock, because its caller holds the cluster's. */
    public static void announce(Node node) {
        ClusterViewListenerService views = node.getClientEngine().getClusterViewListenerService();
        InternalPartition[] partitions = node.partitionService.getInternalPartitions();
        if (views == null
                || !node.partitionService.isPartitionAssignmentDone()
                || Stream.of(partitions).allMatch(partition -> isMember(node, partition.getOwnerReplicaOrNull()))) {
            return;
        }
        try {
            // A client takes only a higher version. The table is read afterwards, so it is no older than one with a
            // lower version.
            int version = ((AtomicInteger) PrivateFields.get(ClusterViewListenerService.class, VERSION, views))
                    .incrementAndGet();
            ClientMessage table = ClientAddClusterViewListenerCodec.encodePartitionsViewEvent(
                    version, byOwner(node, partitions).entrySet());
            views.getClusterListeningEndpoints()
                    .forEach(
                            (client, request) -> client.getConnection().write(table.copyWithNewCorrelationId(request)));
        } catch (ReflectiveOperationException | RuntimeException fault) {
            log.warn("Clients will call a removed member until its backups are promoted.", fault);
        }
    }

    private static Map<UUID, List<Integer>> byOwner(Node node, InternalPartition[] partitions) {
        Map<UUID, List<Integer>> owned = new HashMap<>();
        for (InternalPartition partition : partitions) {
            PartitionReplica owner = partition.getOwnerReplicaOrNull();
            owned.computeIfAbsent(isMember(node, owner) ? owner.uuid() : node.getThisUuid(), first -> new ArrayList<>())
                    .add(partition.getPartitionId());
        }
        return owned;
    }

    private static boolean isMember(Node node, @Nullable PartitionReplica owner) {
        return owner != null && node.getClusterService().getMember(owner.uuid()) != null;
    }
}
