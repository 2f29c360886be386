package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Bits;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.MigrationAwareService;
import com.hazelcast.internal.partition.MigrationEndpoint;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.partition.impl.PartitionReplicaManager;
import com.hazelcast.internal.services.ServiceNamespace;
import com.hazelcast.spi.impl.SpiDataSerializerHook;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import com.hazelcast.spi.impl.operationservice.impl.operations.Backup;
import com.hazelcast.spi.impl.operationservice.impl.responses.Response;
import com.hazelcast.spi.properties.ClusterProperty;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the backups that cross a migration. Hazelcast (5.7.0, {@code Backup.beforeRun}, {@code OperationRunnerImpl}) drops them without an
 * answer, so their puts wait out the backup timeout of 5 s. Some are early: a new owner writes before the old one has heard that it is a
 * backup now. They wait until it has. Others are late, as a migration's messages are urgent and overtake them.
 *
 * <p><b>Invariants.</b> (1) A backup is acknowledged without being run only if this member has no copy of the partition, or a copy that
 * the sender made after that write. So no copy that lacks a write acknowledges it. (2) A partition's backups keep their
 * order. (3) Whatever else doesn't fit within the backup timeout is Hazelcast's to drop.
 *
 * <p>Thread-safe.
 */
public final class HeldBackups implements MigrationAwareService {

    /** A backup that has arrived. */
    @FunctionalInterface
    public interface Arrival {

        /**
         * Returns false if it has to wait, which it may not if it is overdue. If it throws, it is dropped.
         *
         * @param overdue whether the backup timeout has passed
         */
        boolean settle(boolean overdue) throws Exception;
    }

    public static final String SERVICE_NAME = "throughline:held-backups";

    private static final Logger log = LoggerFactory.getLogger(HeldBackups.class);

    /** As {@code Operation.writeData} has them: after the call's id and two bytes of flags. */
    private static final int OFFSET_PARTITION = Response.OFFSET_CALL_ID + Long.BYTES + Short.BYTES;

    private static final int OFFSET_REPLICA_INDEX = OFFSET_PARTITION + Short.BYTES;
    private static final long RETRY_MILLIS = 10;

    private final Node node;
    private final long timeoutNanos;
    private final Replica[] replicas;

    public HeldBackups(Node node) {
        this.node = node;
        this.timeoutNanos = node.getProperties().getNanos(ClusterProperty.OPERATION_BACKUP_TIMEOUT_MILLIS);
        this.replicas = IntStream.range(0, node.getProperties().getInteger(ClusterProperty.PARTITION_COUNT))
                .mapToObj(Replica::new)
                .toArray(Replica[]::new);
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void link() throws ReflectiveOperationException {
        PrivateFields.require(Backup.class, "replicaVersions");
    }

    /** Takes the backups out of what a connection reads. */
    public Consumer<Packet> before(Consumer<Packet> others) {
        MessageHeaders headers = MessageHeaders.of(node);
        return packet -> {
            if (isBackup(packet, headers)) {
                Replica replica = replicas[packet.getPartitionId()];
                executor()
                        .execute(new PartitionTask(
                                replica.id, () -> replica.receive(overdue -> replica.settle(packet, overdue))));
            } else {
                others.accept(packet);
            }
        };
    }

    /** Settles a backup after those that have arrived before it. For the partition's thread. */
    public void inTurn(int partition, Arrival backup) {
        replicas[partition].receive(backup);
    }

    /**
     * Tells whether this member has become the owner with a copy that the sender made after a write. For the partition's thread.
     *
     * @param version the write's first replica version
     */
    public boolean ownsCopyWith(int partition, UUID sender, ServiceNamespace namespace, long version) {
        Replica replica = replicas[partition];
        return replica.partition().isLocal()
                && !replica.partition().isMigrating()
                && sender.equals(replica.copiedFrom)
                && replica.contains(namespace, 0, version);
    }

    private boolean isBackup(Packet packet, MessageHeaders headers) {
        byte[] bytes = packet.toByteArray();
        return packet.getPacketType() == Packet.Type.OPERATION
                && !packet.isUrgent()
                && packet.getPartitionId() >= 0
                && packet.getPartitionId() < replicas.length
                && bytes.length > OFFSET_REPLICA_INDEX
                && headers.hasFactory(bytes, SpiDataSerializerHook.F_ID)
                && headers.type(bytes) == SpiDataSerializerHook.BACKUP
                && Bits.readShort(bytes, OFFSET_PARTITION, headers.bigEndian()) == packet.getPartitionId();
    }

    private OperationExecutor executor() {
        return node.getNodeEngine().getOperationService().getOperationExecutor();
    }

    /** A promotion copies nothing, and is not registered as an active migration. */
    @Override
    public void beforeMigration(PartitionMigrationEvent event) {
        if (event.getMigrationEndpoint() == MigrationEndpoint.DESTINATION) {
            Replica replica = replicas[event.getPartitionId()];
            PartitionReplica owner = replica.partition().getOwnerReplicaOrNull();
            boolean copied = node.partitionService.getMigrationManager().getActiveMigration(replica.id) != null;
            replica.copiedFrom = copied && owner != null ? owner.uuid() : null;
        }
    }

    @Override
    public void rollbackMigration(PartitionMigrationEvent event) {
        replicas[event.getPartitionId()].copiedFrom = null;
    }

    @Override
    public void commitMigration(PartitionMigrationEvent event) {}

    @Override
    public @Nullable Operation prepareReplicationOperation(PartitionReplicationEvent event) {
        return null;
    }

    private record Held(Arrival backup, long deadline) {}

    /** This member's part in one partition. For that partition's thread. */
    private final class Replica {

        private final int id;
        private final Queue<Held> held = new ArrayDeque<>(0);
        private @Nullable UUID copiedFrom;

        Replica(int id) {
            this.id = id;
        }

        private InternalPartition partition() {
            return node.partitionService.getPartition(id, false);
        }

        void receive(Arrival backup) {
            if (held.isEmpty()) {
                if (ends(backup, false)) {
                    return;
                }
                retryLater();
            }
            held.add(new Held(backup, System.nanoTime() + timeoutNanos));
        }

        private void retry() {
            for (Held first = held.peek(); first != null; first = held.peek()) {
                if (!ends(first.backup, System.nanoTime() - first.deadline > 0)) {
                    retryLater();
                    return;
                }
                held.remove();
            }
        }

        private void retryLater() {
            Future<?> unused = node.getNodeEngine()
                    .getExecutionService()
                    .schedule(
                            () -> executor().execute(new PartitionTask(id, this::retry)),
                            RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
        }

        private boolean ends(Arrival backup, boolean overdue) {
            try {
                return backup.settle(overdue);
            } catch (Exception | LinkageError e) {
                log.warn("a backup of partition {} is dropped, and its write waits for the backup timeout", id, e);
                return true;
            }
        }

        /** False if it has to wait. */
        boolean settle(Packet packet, boolean overdue) throws Exception {
            InternalPartition partition = partition();
            // The flag before the table: it is cleared after the table has changed.
            boolean migrating = partition.isMigrating();
            int index = partition.getReplicaIndex(PartitionReplica.from(node.getLocalMember()));
            if ((!migrating && index == indexOf(packet)) || overdue || !isFromMember(packet)) {
                run(packet);
                return true;
            }
            // Without an owner there is no table yet, or a promotion is due.
            return !migrating && partition.getOwnerReplicaOrNull() != null && settleAs(index, packet);
        }

        /** @param index this member's among the replicas, which is not the one that the sender knew; -1 for none */
        private boolean settleAs(int index, Packet packet) throws Exception {
            Backup backup = node.getNodeEngine().toObject(packet);
            // A version for each backup that the map has, then zeros. An owner keeps all of them.
            int slot = Math.max(index, 1) - 1;
            long version = ((long[]) PrivateFields.get(Backup.class, "replicaVersions", backup))[slot];
            if (index < 0 || version == 0 || (isFromCopySource(packet) && contains(backup, slot, version))) {
                backup.setNodeEngine(node.getNodeEngine());
                OperationAccessor.setConnection(backup, packet.getConn());
                backup.afterRun(); // acknowledges
                return true;
            }
            if (index < indexOf(packet)) {
                return false;
            }
            // Who moves down keeps the copy that it had.
            packet.toByteArray()[OFFSET_REPLICA_INDEX] = (byte) index;
            run(packet);
            return true;
        }

        private void run(Packet packet) throws Exception {
            executor().getPartitionOperationRunners()[id].run(packet);
        }

        private static int indexOf(Packet packet) {
            return packet.toByteArray()[OFFSET_REPLICA_INDEX];
        }

        private boolean isFromMember(Packet packet) {
            return node.clusterService.getMember(packet.getConn().getRemoteUuid()) != null;
        }

        /** Versions say something only within one owner's writes: a promoted backup gives out again those that it has missed. */
        private boolean isFromCopySource(Packet packet) {
            return packet.getConn().getRemoteUuid().equals(copiedFrom);
        }

        private boolean contains(Backup backup, int slot, long version) {
            Operation write =
                    backup.getBackupOp().setNodeEngine(node.getNodeEngine()).setPartitionId(id);
            return contains(node.partitionService.getReplicaManager().getServiceNamespace(write), slot, version);
        }

        private boolean contains(ServiceNamespace namespace, int slot, long version) {
            PartitionReplicaManager versions = node.partitionService.getReplicaManager();
            return version > 0
                    && versions.getPartitionReplicaVersions(id, namespace)[slot] >= version
                    && !versions.isPartitionReplicaVersionDirty(id, namespace);
        }
    }
}
