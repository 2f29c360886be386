package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.impl.OperationBackupHandler;
import com.hazelcast.spi.impl.operationservice.impl.OperationRunnerImpl;
import com.hazelcast.spi.impl.operationservice.impl.OutboundOperationHandler;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The hooks into the backups that a member sends, and into their acknowledgements. A stock member does not have this service. Thread-safe. */
public final class BackupHooks {

    public static final String SERVICE_NAME = "throughline:backup-hooks";

    private volatile Predicate<Packet> passes = packet -> true;

    /** Stands between a connection's decoder and Hazelcast. */
    public Consumer<Packet> before(Consumer<Packet> hazelcast) {
        return packet -> {
            if (passes.test(packet)) {
                hazelcast.accept(packet);
            }
        };
    }

    /**
     * @param sender sends every backup, on its partition's thread
     * @param filter sees each packet on the thread that has read it, may change it, and tells whether Hazelcast gets it
     */
    public void install(NodeEngineImpl engine, OutboundOperationHandler sender, Predicate<Packet> filter)
            throws ReflectiveOperationException {
        passes = filter;
        // All runners share one handler.
        var runner = (OperationRunnerImpl)
                engine.getOperationService().getOperationExecutor().getPartitionOperationRunners()[0];
        PrivateFields.set(OperationBackupHandler.class, "outboundOperationHandler", runner.getBackupHandler(), sender);
    }
}
