package io.throughline.mapstore.feature.heap;

import com.hazelcast.client.impl.protocol.task.AuthenticationBaseMessageTask;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.util.ClientMessageDecoder;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.nio.NioInboundPipeline;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.hazelcast.hook.ClientConnections;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.ShardShares;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts a {@link ClientGate} on each client's connection, and holds what the gates of a member share. Each shard has one allowance for
 * reads and one for writes, so that writes that wait for a sick shard take no room from anything else. Thread-safe.
 */
final class ClientGates {

    private final HeapLimits limits;
    private final Outboxes outboxes;
    private final Overloads overloads;
    private final Counter pauses;
    private final List<Allowance> allowances = new ArrayList<>();
    private final Queue<ClientGate> gates = new ConcurrentLinkedQueue<>();
    private final MapLanes lanes;
    private final ShardShares reads;
    private final ShardShares writes;
    private final Allowance readsWithoutPartition;
    private final Allowance writesWithoutPartition;
    private final Allowance transactions;
    private final Map<UUID, OpenTransactions> clientsOfTransactions = new ConcurrentHashMap<>();
    private volatile boolean writesBlocked;
    private volatile @Nullable ClientConnections connections;

    ClientGates(HeapLimits limits, MapLanes lanes, Outboxes outboxes, Overloads overloads, Counter pauses) {
        this.limits = limits;
        this.outboxes = outboxes;
        this.overloads = overloads;
        this.pauses = pauses;
        this.lanes = lanes;
        this.reads = new ShardShares(limits.requests(), () -> lanes.all().size(), System::nanoTime);
        this.writes = new ShardShares(limits.requests(), () -> lanes.all().size(), System::nanoTime);
        this.readsWithoutPartition = allowance(limits.requests() / 2);
        this.writesWithoutPartition = allowance(limits.requests() / 2);
        this.transactions = allowance(limits.requests() / 2);
    }

    private Allowance allowance(long bytes) {
        Allowance allowance = new Allowance(bytes, System::nanoTime);
        allowances.add(allowance);
        return allowance;
    }

    /**
     * Hazelcast has no hook for a client's connection. But it makes the task for a client's login on the thread that reads the
     * connection, between two messages, and that is a safe moment to put a gate in front of its decoder.
     */
    ClientMessages.Link atLogin(ClientMessages messages, Consumer<Throwable> whenBroken)
            throws ReflectiveOperationException {
        connections = new ClientConnections();
        return (message, connection, next) -> {
            MessageTask task = next.create(message, connection);
            if (task instanceof AuthenticationBaseMessageTask && connection instanceof TcpServerConnection tcp) {
                putOn(tcp, messages, whenBroken);
            }
            return task;
        };
    }

    private void putOn(TcpServerConnection connection, ClientMessages messages, Consumer<Throwable> whenBroken) {
        Channel channel = connection.getChannel();
        try {
            InboundHandler<?, ?>[] handlers = (InboundHandler<?, ?>[])
                    PrivateFields.get(NioInboundPipeline.class, "handlers", channel.inboundPipeline());
            // TLS comes before the decoder.
            InboundHandler<?, ?> last = handlers[handlers.length - 1];
            if (!(last instanceof ClientGate)) {
                ClientMessageDecoder decoder = (ClientMessageDecoder) last;
                ClientGate gate = new ClientGate(
                        this,
                        connection,
                        outboxes.open(connection, channel),
                        decoder,
                        messages.newIntake(decoder.dst()));
                gate.takeOver(channel);
                gates.add(gate);
            }
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            whenBroken.accept(unknown);
        }
    }

    private boolean exists(int partition) {
        return partition >= 0 && partition < lanes.byPartition().size();
    }

    private String shardOf(int partition) {
        return lanes.byPartition().get(partition).shard();
    }

    Allowance allowanceOf(RequestKind kind, int partition) {
        if (!exists(partition)) {
            return kind == RequestKind.READ ? readsWithoutPartition : writesWithoutPartition;
        }
        return (kind == RequestKind.READ ? reads : writes).of(shardOf(partition));
    }

    /** Why a request that has waited in vain is refused. */
    String shortageOf(RequestKind kind, int partition) {
        return isBlocked(kind, partition)
                ? "entries that cannot be evicted, such as locked ones, exceed "
                        + limits.describe(limits.entriesAtMost())
                : "this member's unanswered requests for "
                        + (exists(partition) ? shardOf(partition) : "several partitions") + " take "
                        + limits.describe(allowanceOf(kind, partition).limit());
    }

    boolean isBlocked(RequestKind kind, int partition) {
        return writesBlocked && kind == RequestKind.WRITE && partition >= 0;
    }

    /**
     * Must be called several times a second.
     *
     * @param entriesFillHeap whether writes have to wait until entries have been evicted
     */
    void check(boolean entriesFillHeap) {
        writesBlocked = entriesFillHeap;
        reads.wakeWaiters();
        writes.wakeWaiters();
        allowances.forEach(Allowance::wakeWaiters);
        gates.removeIf(gate -> !gate.keepAlive());
    }

    long held() {
        return reads.held()
                + writes.held()
                + allowances.stream().mapToLong(Allowance::held).sum();
    }

    HeapLimits limits() {
        return limits;
    }

    HazelcastException errorFor(RequestKind kind, int partition, String what, String wayOut) {
        if (kind == RequestKind.READ) {
            return overloads.refuse("read of a map: " + what, wayOut);
        }
        return overloads.refuseWrite(
                exists(partition) ? partition : -1,
                "request on a map: " + what,
                "A putAll sends one request for each partition, and its others may be stored. " + wayOut);
    }

    Allowance transactions() {
        return transactions;
    }

    OpenTransactions newTransactions() {
        return new OpenTransactions(transactions, clientsOfTransactions);
    }

    /** Counts a key that a client's transaction has locked. An embedded member's transactions are the application's own memory. */
    void locked(UUID transaction, long bytes) {
        OpenTransactions client = clientsOfTransactions.get(transaction);
        if (client != null) {
            client.locked(transaction, bytes);
        }
    }

    void countAsHeard(Channel channel) {
        Objects.requireNonNull(connections).countAsHeard(channel);
    }

    void countPause() {
        pauses.increment();
    }
}
