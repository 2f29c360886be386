package io.throughline.mapstore.feature.excuses;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.server.ServerConnectionManager;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.spi.impl.operationservice.impl.OutboundOperationHandler;
import com.hazelcast.spi.impl.operationservice.impl.operations.Backup;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import java.lang.invoke.VarHandle;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Leads the acknowledgements of {@link RowBackups} through the key's owner, which can then acknowledge in the place of an excused member.
 *
 * <p>In Hazelcast 5.7.0, a backup acknowledges to whoever made the call, and that member or client only counts. Nobody knows which backup
 * is missing. Here each backup is sent as if the owner had made a call of its own for it. The other member needs no patch for that.
 *
 * <p>Thread-safe.
 */
final class BackupRelay extends OutboundOperationHandler {

    /** Hazelcast counts its own calls from 1, and never gets this far. */
    private static final long FIRST_ID = 1L << 62;

    private static final long NO_CLIENT = -1;

    private static final VarHandle SYNC = field("sync", boolean.class);
    private static final VarHandle SERIALIZED = field("backupOpData", Data.class);
    private static final VarHandle VERSIONS = field("replicaVersions", long[].class);
    private static final VarHandle ORIGINAL_CALLER = field("originalCaller", Address.class);
    private static final VarHandle CLIENT_CALL = field("clientCorrelationId", long.class);

    /** Whoever waits for an acknowledgement. */
    sealed interface Caller {}

    /** The member that made a call, and counts its acknowledgements. */
    private record Call(Address member, long id) implements Caller {}

    /** The writes whose backups went in one message. */
    private record Batch(Runnable ended) implements Caller {}

    private final NodeEngineImpl engine;
    private final RowBackups rows;
    private final MessageHeaders headers;
    private final Function<Member, BackupMember> newBackup;
    private final Map<UUID, BackupMember> backups = new ConcurrentHashMap<>();

    /** The random start keeps an acknowledgement for an earlier member at this address from fitting. */
    private final AtomicLong ids =
            new AtomicLong(FIRST_ID + ThreadLocalRandom.current().nextLong(FIRST_ID / 2));

    BackupRelay(NodeEngineImpl engine, Function<Member, BackupMember> newBackup) {
        super(engine.getNode(), (InternalSerializationService) engine.getSerializationService());
        this.engine = engine;
        this.rows = new RowBackups(engine);
        this.headers = MessageHeaders.of(engine.getNode());
        this.newBackup = newBackup;
    }

    private static VarHandle field(String name, Class<?> type) {
        try {
            return PrivateFields.handle(Backup.class, name, type);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    /** Returns the members that have been sent a backup. Removing one forgets it. */
    Collection<BackupMember> backups() {
        return backups.values();
    }

    @Override
    public boolean send(Operation operation, Address target) {
        Member member = engine.getClusterService().getMember(target);
        if (member == null
                || !(operation instanceof Backup backup)
                || !isAwaitedRowBackup(backup)
                || !letMemberCount(backup)) {
            return super.send(operation, target);
        }
        long id = ids.incrementAndGet();
        byte[] bytes = engine.getNode().getSerializationService().toBytes(acknowledgedHere(backup, id));
        await(member, id, bytes.length, new Call((Address) ORIGINAL_CALLER.get(backup), backup.getCallId()));
        int partition = backup.getPartitionId();
        return connections()
                .transmit(new Packet(bytes, partition).setPacketType(Packet.Type.OPERATION), target, partition);
    }

    long await(Member member, int bytes, Runnable ended) {
        long id = ids.incrementAndGet();
        await(member, id, bytes, new Batch(ended));
        return id;
    }

    private void await(Member member, long id, int bytes, Caller caller) {
        BackupMember receiver = backups.get(member.getUuid());
        if (receiver == null) {
            receiver = backups.computeIfAbsent(member.getUuid(), first -> newBackup.apply(member));
        }
        if (!receiver.awaits(id, bytes, caller)) {
            acknowledge(caller);
        }
    }

    private boolean isAwaitedRowBackup(Backup backup) {
        return (boolean) SYNC.get(backup)
                && backup.getCallId() != 0
                && rows.includes(backup.getPartitionId(), backup.getBackupOp(), (Data) SERIALIZED.get(backup));
    }

    private Backup acknowledgedHere(Backup backup, long id) {
        Data serialized = (Data) SERIALIZED.get(backup);
        long[] versions = (long[]) VERSIONS.get(backup);
        Backup copy = serialized == null
                ? new Backup(backup.getBackupOp(), engine.getThisAddress(), versions, true)
                : new Backup(serialized, engine.getThisAddress(), versions, true);
        copy.setPartitionId(backup.getPartitionId())
                .setReplicaIndex(backup.getReplicaIndex())
                .setCallerUuid(backup.getCallerUuid());
        OperationAccessor.setCallId(copy, id);
        return copy;
    }

    /**
     * A client with default settings offers to count the acknowledgements. If it has called this member, the member counts them instead.
     * {@code Invocation.notifyNormalResponse} looks at the offer only after the backups have been sent.
     *
     * @return false if another member has passed the client's call on. The client may then have no connection to this one.
     */
    private boolean letMemberCount(Backup backup) {
        if ((long) CLIENT_CALL.get(backup) == NO_CLIENT) {
            return true;
        }
        Invocation<?> local = engine.getThisAddress().equals((Address) ORIGINAL_CALLER.get(backup))
                ? engine.getOperationService().getInvocationRegistry().get(backup.getCallId())
                : null;
        if (local != null) {
            local.op.setClientCallId(NO_CLIENT);
        }
        return local != null;
    }

    /** Tells whether Hazelcast should get a packet. An acknowledgement for a call of this member goes on with that call's id. */
    boolean passes(Packet packet) {
        if (!headers.isBackupAck(packet)) {
            return true;
        }
        byte[] bytes = packet.toByteArray();
        long id = headers.callId(bytes);
        if (id < FIRST_ID) {
            return true;
        }
        UUID sender = packet.getConn().getRemoteUuid();
        BackupMember backup = sender == null ? null : backups.get(sender);
        Caller caller = backup == null ? null : backup.acknowledged(id);
        if (caller == null) {
            return false;
        }
        if (caller instanceof Call call && isLocal(call)) {
            headers.setCallId(bytes, call.id());
            return true;
        }
        acknowledge(caller);
        return false;
    }

    /** Does what {@code Backup.afterRun} would have done on the other member. It may complete an application's call. */
    void acknowledge(Caller caller) {
        if (caller instanceof Batch batch) {
            batch.ended().run();
        } else if (caller instanceof Call call && isLocal(call)) {
            engine.getOperationService().getBackupHandler().notifyBackupComplete(call.id());
        } else if (caller instanceof Call call) {
            engine.getOperationService()
                    .getOutboundResponseHandler()
                    .sendBackupAck(connections(), call.member(), call.id(), false);
        }
    }

    private boolean isLocal(Call call) {
        return call.member().equals(engine.getThisAddress());
    }

    private ServerConnectionManager connections() {
        return engine.getNode().getServer().getConnectionManager(EndpointQualifier.MEMBER);
    }
}
