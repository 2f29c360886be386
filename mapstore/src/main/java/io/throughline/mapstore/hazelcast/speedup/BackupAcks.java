package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapStoreWrapper;
import com.hazelcast.map.impl.operation.BasePutOperation;
import com.hazelcast.map.impl.operation.BaseRemoveOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.impl.Invocation;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import java.util.function.Consumer;

/**
 * Takes a backup's acknowledgement of a client's write on the thread that has read it. Hazelcast (5.7.0) wakes a response thread, only to
 * count it and queue the client's answer. All other packets go their way: what follows an application's own call may be its code, and must
 * not keep a socket from being read. Thread-safe.
 */
public final class BackupAcks implements Consumer<Packet> {

    private final NodeEngineImpl engine;
    private final OperationServiceImpl operations;
    private final MessageHeaders headers;

    public BackupAcks(NodeEngineImpl engine) {
        this.engine = engine;
        this.operations = engine.getOperationService();
        this.headers = MessageHeaders.of(engine.getNode());
    }

    @Override
    public void accept(Packet packet) {
        if (headers.isBackupAck(packet)) {
            long call = headers.callId(packet.toByteArray());
            Invocation<?> invocation = operations.getInvocationRegistry().get(call);
            if (invocation != null
                    && isClientsWrite(invocation.op)
                    && hasNoForeignStore((MapOperation) invocation.op)) {
                operations.getBackupHandler().notifyBackupComplete(call);
                return;
            }
        }
        engine.getPacketDispatcher().accept(packet);
    }

    /** The answer looks its map up, which makes one anew that was just destroyed, with its store. */
    private static boolean hasNoForeignStore(MapOperation operation) {
        MapContainer map = operation.getMapContainer();
        if (map == null) {
            return false; // it ran on another member
        }
        MapStoreWrapper store = map.getMapStoreContext().getMapStoreWrapper();
        return store == null || store.getImpl() instanceof EarlyLoads.Store;
    }

    private boolean isClientsWrite(Operation operation) {
        return (operation instanceof BasePutOperation
                        || operation instanceof PutAllOperation
                        || operation instanceof BaseRemoveOperation)
                && operation.getCallerUuid() != null
                && !operation.getCallerUuid().equals(engine.getLocalMember().getUuid());
    }
}
