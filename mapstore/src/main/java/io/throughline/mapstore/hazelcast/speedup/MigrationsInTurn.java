package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.partition.impl.PartitionDataSerializerHook;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.shared.MessageHeaders;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes an arriving partition wait for the calls that have reached its partition thread earlier. Hazelcast (5.7.0, {@code
 * MigrationOperation}) gives it priority, and sends the next as soon as it is answered. A member that is short of processor time, such as one
 * whose code is not compiled yet, would then hardly serve the partitions that it has until it has got them all. Thread-safe.
 */
public final class MigrationsInTurn implements Consumer<Packet> {

    /** The partition serves no calls meanwhile, and migrations must also end on a grid that is overloaded. */
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    private final NodeEngineImpl engine;
    private final Consumer<Packet> next;
    private final Duration longestWait;

    /** @param next must be thread-safe */
    public MigrationsInTurn(NodeEngineImpl engine, Consumer<Packet> next) {
        this(engine, next, LONGEST_WAIT);
    }

    MigrationsInTurn(NodeEngineImpl engine, Consumer<Packet> next, Duration longestWait) {
        this.engine = engine;
        this.next = next;
        this.longestWait = longestWait;
    }

    @Override
    public void accept(Packet packet) {
        if (!bringsPartition(packet)) {
            next.accept(packet);
            return;
        }
        // Whichever comes second must not keep the partition's bytes in the heap.
        AtomicReference<@Nullable Packet> held = new AtomicReference<>(packet);
        Runnable pass = () -> Optional.ofNullable(held.getAndSet(null)).ifPresent(next);
        engine.getOperationService().execute(new PartitionTask(packet.getPartitionId(), pass));
        var _ = engine.getExecutionService().schedule(pass, longestWait.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean bringsPartition(Packet packet) {
        if (!packet.isUrgent() || packet.getPacketType() != Packet.Type.OPERATION || packet.getPartitionId() < 0) {
            return false;
        }
        byte[] bytes = packet.toByteArray();
        MessageHeaders headers = MessageHeaders.of(engine.getNode());
        return headers.hasFactory(bytes, PartitionDataSerializerHook.F_ID)
                && headers.type(bytes) == PartitionDataSerializerHook.MIGRATION;
    }
}
