package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapGetAllMessageTask;
import com.hazelcast.client.impl.protocol.task.map.MapGetMessageTask;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.PartitionRunners;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the gets and getAlls that arrive in a row on one connection, and gives each partition thread one task for them. That task
 * answers the hits itself ({@link HitAnswers}), begins the simple misses ({@link GatheredMisses}), and runs Hazelcast's task for the rest.
 *
 * <p><b>Invariant.</b> Each partition thread handles a connection's messages in the order of their arrival, as it does in Hazelcast.
 *
 * <p><b>Why it holds.</b> The gathered reads are queued before any other message is passed on. A read that is no hit begins in its place
 * within the task. If it were queued again, a later write could overtake it.
 *
 * <p>Only the thread that reads the connection uses it.
 */
public final class GatheredHits implements ClientMessages.Intake {

    /** Urgent operations, such as those of a migration, wait for the task that is running. */
    private static final int MOST_IN_TASK = 128;

    private record Read(ClientMessage request, PartitionSpecificRunnable hazelcasts) {}

    private final ClientMessages messages;
    private final Consumer<ClientMessage> clientEngine;
    private final GatheredMisses.Caller caller;
    private final OperationExecutor threads;
    private final int partitions;
    private final Map<Integer, List<Read>> byThread = new HashMap<>();

    private GatheredHits(
            NodeEngineImpl engine,
            ClientMessages messages,
            Consumer<ClientMessage> clientEngine,
            GatheredMisses.Caller caller) {
        this.messages = messages;
        this.clientEngine = clientEngine;
        this.caller = caller;
        this.threads = engine.getOperationService().getOperationExecutor();
        this.partitions = engine.getPartitionService().getPartitionCount();
    }

    public static void putInto(ClientMessages messages, NodeEngineImpl engine, GatheredMisses misses) {
        PartitionRunners.link();
        messages.takeInWith(clientEngine -> new GatheredHits(engine, messages, clientEngine, misses.newCaller()));
    }

    @Override
    public void accept(ClientMessage message) {
        Read read = asRead(message);
        if (read == null) {
            flush();
            caller.beforeOther(message);
            clientEngine.accept(message);
            return;
        }
        List<Read> reads = byThread.computeIfAbsent(
                threads.getPartitionThreadId(message.getPartitionId()), thread -> new ArrayList<>());
        caller.readArrived(message.getPartitionId());
        reads.add(read);
        if (reads.size() == MOST_IN_TASK) {
            flush();
        }
    }

    /** Returns null for any other message, and for a read that a link of {@link ClientMessages} wants to answer. */
    private @Nullable Read asRead(ClientMessage message) {
        int type = message.getMessageType();
        if ((type != MapGetCodec.REQUEST_MESSAGE_TYPE && type != MapGetAllCodec.REQUEST_MESSAGE_TYPE)
                || message.getPartitionId() < 0
                || message.getPartitionId() >= partitions) {
            return null;
        }
        MessageTask task = messages.taskFor(message);
        return task.getClass() == MapGetMessageTask.class || task.getClass() == MapGetAllMessageTask.class
                ? new Read(message, (PartitionSpecificRunnable) task)
                : null;
    }

    @Override
    public void flush() {
        byThread.forEach((thread, reads) -> threads.execute(new Reads(reads, caller)));
        byThread.clear();
    }

    /** Hazelcast's heartbeats and diagnostics see an operation inside a task only if that is a {@link MessageTask}. */
    private record Reads(List<Read> reads, GatheredMisses.Caller caller)
            implements PartitionSpecificRunnable, MessageTask {

        @Override
        public int getPartitionId() {
            return reads.get(0).request().getPartitionId();
        }

        @Override
        public void run() {
            GatheredMisses.Round round = caller.newRound();
            for (Read read : reads) {
                round.serve(read.request(), read.hazelcasts());
            }
            round.submit();
        }

        @Override
        public boolean isManagementTask() {
            return false;
        }

        @Override
        public String toString() {
            return reads.size() + " gathered reads";
        }
    }
}
