package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.impl.PartitionReplicaManager;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import com.hazelcast.spi.impl.operationservice.BackupOperation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import io.throughline.mapstore.hazelcast.correction.cluster.HeldBackups;
import io.throughline.mapstore.hazelcast.hook.PartitionRunners;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.hazelcast.speedup.BackupBatch.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link BackupBatch}es of other members. Each entry takes its place among its partition's single backups ({@link HeldBackups}).
 *
 * <p><b>Invariant.</b> A batch is acknowledged only if this member holds no older copy of any of its keys. If an entry cannot be applied, the
 * member drops its copy, and asks the owner for the partition's entries.
 *
 * <p>Thread-safe.
 */
public final class BatchReceiver {

    private static final Logger log = LoggerFactory.getLogger(BatchReceiver.class);

    private final Node node;
    private final HeldBackups order;

    public BatchReceiver(Node node, HeldBackups order) {
        this.node = node;
        this.order = order;
    }

    /** Takes the batches out of what a connection reads. */
    public Consumer<Packet> before(Consumer<Packet> others) {
        return packet -> {
            if (BackupBatch.isIn(packet)) {
                new Batch(BackupBatch.of(packet), packet.getConn()).begin();
            } else {
                others.accept(packet);
            }
        };
    }

    private NodeEngineImpl engine() {
        return node.getNodeEngine();
    }

    private PartitionReplicaManager versions() {
        return node.partitionService.getReplicaManager();
    }

    private final class Batch {

        private final BackupBatch message;
        private final ServerConnection sender;
        private final AtomicInteger unsettled;

        Batch(BackupBatch message, ServerConnection sender) {
            this.message = message;
            this.sender = sender;
            this.unsettled = new AtomicInteger(message.entries().size());
        }

        void begin() {
            OperationExecutor threads = engine().getOperationService().getOperationExecutor();
            Map<Integer, List<Entry>> byThread = new HashMap<>();
            for (Entry entry : message.entries()) {
                byThread.computeIfAbsent(threads.getPartitionThreadId(entry.partition()), first -> new ArrayList<>())
                        .add(entry);
            }
            for (List<Entry> entries : byThread.values()) {
                threads.execute(new PartitionTask(entries.get(0).partition(), () -> entries.forEach(this::receive)));
            }
        }

        private void receive(Entry entry) {
            PartitionRunners.runNow(new PartitionTask(
                    entry.partition(), () -> order.inTurn(entry.partition(), overdue -> settle(entry, overdue))));
        }

        /** Returns false if the entry has to wait. One that ends without being counted lets its writes wait for the backup timeout. */
        private boolean settle(Entry entry, boolean overdue) {
            InternalPartition partition = node.partitionService.getPartition(entry.partition(), false);
            // The flag is read before the table, because it is cleared after the table has changed.
            boolean migrating = partition.isMigrating();
            int index = partition.getReplicaIndex(PartitionReplica.from(node.getLocalMember()));
            MapOperation backup = operationOf(entry);
            if (index == 0
                    && order.ownsCopyWith(
                            entry.partition(),
                            sender.getRemoteUuid(),
                            backup.getServiceNamespace(),
                            entry.versions()[0])) {
                // A migration's messages are urgent, and have overtaken this one.
                settled();
                return true;
            }
            RecordStore<?> records = existingRecords(backup);
            if (index == 0 || hasQueuedBackups(records)) {
                // An owner's copy may leave only by an operation, and an earlier backup would bring an older one back.
                return overdue;
            }
            boolean tableIsDue = migrating || partition.getOwnerReplicaOrNull() == null;
            if (tableIsDue && !overdue) {
                return false;
            }
            if (tableIsDue || index != entry.replicaIndex() || !apply(entry, backup)) {
                dropAndRepair(entry, backup, index);
            }
            settled();
            return true;
        }

        private void settled() {
            if (unsettled.decrementAndGet() == 0) {
                engine().getOperationService()
                        .getOutboundResponseHandler()
                        .sendBackupAck(sender.getConnectionManager(), sender.getRemoteAddress(), message.id(), false);
            }
        }

        private MapOperation operationOf(Entry entry) {
            MapOperation backup = engine().toObject(entry.operation());
            backup.setNodeEngine(engine()).setPartitionId(entry.partition()).setReplicaIndex(entry.replicaIndex());
            OperationAccessor.setCallerAddress(backup, sender.getRemoteAddress());
            return backup;
        }

        /** Makes the checks of Hazelcast's {@code Backup} (5.7.0), and returns false where that would ignore the operation. */
        private boolean apply(Entry entry, MapOperation backup) {
            long[] sent = entry.allVersions();
            if (!node.getNodeExtension().isStartCompleted()
                    || node.clusterService.getMember(sender.getRemoteUuid()) == null
                    || versions()
                            .isPartitionReplicaVersionStale(
                                    entry.partition(), backup.getServiceNamespace(), sent, entry.replicaIndex())) {
                return false;
            }
            try {
                backup.beforeRun();
                backup.run();
                backup.afterRunInternal();
            } catch (Exception failure) {
                log.warn("a backup of map {} in partition {} has failed", backup.getName(), entry.partition(), failure);
                return false;
            }
            versions()
                    .updatePartitionReplicaVersions(
                            entry.partition(), backup.getServiceNamespace(), sent, entry.replicaIndex());
            return true;
        }
    }

    private @Nullable RecordStore<?> existingRecords(MapOperation backup) {
        return engine().<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getExistingRecordStore(backup.getPartitionId(), backup.getName());
    }

    /** Single backups wait in the queue behind the operations that the member has begun as the partition's owner. */
    private static boolean hasQueuedBackups(@Nullable RecordStore<?> records) {
        return records != null
                && !records.getOffloadedOperations().isEmpty()
                && records.getOffloadedOperations().stream().anyMatch(BackupOperation.class::isInstance);
    }

    /** @param index this member's among the replicas, or -1 */
    private void dropAndRepair(Entry entry, MapOperation backup, int index) {
        RecordStore<?> records = existingRecords(backup);
        if (records != null) {
            records.evict(entry.key(), true);
        }
        if (index > 0) {
            versions().triggerPartitionReplicaSync(entry.partition(), List.of(backup.getServiceNamespace()), index);
        }
    }
}
