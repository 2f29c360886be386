package io.throughline.mapstore.feature.heap;

import com.hazelcast.cluster.Address;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.partition.impl.PartitionReplicaManager;
import com.hazelcast.internal.partition.operation.PartitionBackupReplicaAntiEntropyOperation;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The counters by which an owner and its backups number the writes of each map in a partition. Hazelcast's anti-entropy task forgets those
 * of dropped record stores only every 30 s. This class does so at once, with the same message.
 *
 * <p>Each method runs on the thread of its partition.
 */
final class ReplicaVersions {

    private final NodeEngineImpl engine;
    private final Set<Integer> toRepeat = ConcurrentHashMap.newKeySet();

    ReplicaVersions(NodeEngineImpl engine) {
        this.engine = engine;
    }

    private PartitionReplicaManager replicas() {
        return engine.getNode().partitionService.getReplicaManager();
    }

    Collection<ServiceNamespace> namespacesIn(int partition) {
        return replicas().getNamespaces(partition);
    }

    /** Only the owner may call this. Its message reaches each backup before the next write does, which is counted from zero. */
    void forget(int partition, Set<ServiceNamespace> dropped) {
        if (dropped.isEmpty()) {
            return;
        }
        Set<ServiceNamespace> remaining = new HashSet<>(namespacesIn(partition));
        if (!remaining.removeAll(dropped)) {
            return;
        }
        replicas().retainNamespaces(partition, remaining);
        tellBackups(partition);
        // A backup ignores the message while its partition table lags behind the owner's.
        if (toRepeat.add(partition)) {
            PartitionTask repetition = new PartitionTask(partition, () -> {
                toRepeat.remove(partition);
                tellBackups(partition);
            });
            Future<?> unused = engine.getExecutionService()
                    .schedule(() -> engine.getOperationService().execute(repetition), 2, TimeUnit.SECONDS);
        }
    }

    private void tellBackups(int partitionId) {
        IPartition partition = engine.getPartitionService().getPartition(partitionId, false);
        if (!partition.isLocal()) {
            return;
        }
        for (int replica = 1; replica <= IPartition.MAX_BACKUP_COUNT; replica++) {
            Address backup = partition.getReplicaAddress(replica);
            if (backup == null || backup.equals(engine.getThisAddress())) {
                continue;
            }
            ConcurrentMap<ServiceNamespace, Long> versions = new ConcurrentHashMap<>();
            for (ServiceNamespace namespace : namespacesIn(partitionId)) {
                versions.put(namespace, replicas().getPartitionReplicaVersions(partitionId, namespace)[replica - 1]);
            }
            engine.getOperationService()
                    .send(
                            new PartitionBackupReplicaAntiEntropyOperation(versions, false)
                                    .setPartitionId(partitionId)
                                    .setReplicaIndex(replica),
                            backup);
        }
    }
}
