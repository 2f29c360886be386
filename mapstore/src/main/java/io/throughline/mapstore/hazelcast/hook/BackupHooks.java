package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.impl.OperationBackupHandler;
import com.hazelcast.spi.impl.operationservice.impl.OperationRunnerImpl;
import com.hazelcast.spi.impl.operationservice.impl.OutboundOperationHandler;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The hooks into the backups that a member sends, and into their acknowledgements. A stock member does not have this service. Thread-safe. */
public final class BackupHooks {

    public static final String SERVICE_NAME = "throughline:backup-hooks";

    /** Notes a message with backups that is about to be sent. */
    @FunctionalInterface
    public interface Awaiter {

        /**
         * Returns the id that the member must acknowledge.
         *
         * @param ended runs at most once, when the member has done so or is excused
         */
        long await(Member member, int bytes, Runnable ended);
    }

    private volatile Predicate<Packet> passes = packet -> true;
    private volatile @Nullable Awaiter awaiter;

    /** Stands between a connection's decoder and Hazelcast. */
    public Consumer<Packet> before(Consumer<Packet> hazelcast) {
        return packet -> {
            if (passes.test(packet)) {
                hazelcast.accept(packet);
            }
        };
    }

    /** As {@link Awaiter#await}. It needs {@link #install}. */
    public long await(Member member, int bytes, Runnable ended) {
        return Objects.requireNonNull(awaiter).await(member, bytes, ended);
    }

    /**
     * @param sender sends every backup, on its partition's thread
     * @param filter sees each packet on the thread that has read it, may change it, and tells whether Hazelcast gets it
     */
    public void install(
            NodeEngineImpl engine, OutboundOperationHandler sender, Predicate<Packet> filter, Awaiter batches)
            throws ReflectiveOperationException {
        passes = filter;
        awaiter = batches;
        // All runners share one handler.
        var runner = (OperationRunnerImpl)
                engine.getOperationService().getOperationExecutor().getPartitionOperationRunners()[0];
        PrivateFields.set(OperationBackupHandler.class, "outboundOperationHandler", runner.getBackupHandler(), sender);
    }
}
