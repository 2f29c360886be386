package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.access.EvictionMessage;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.PartitionRunners;
import io.throughline.mapstore.hazelcast.shared.MapListeners;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.internal.EvictionOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@link EvictionMessage}s. Each partition thread gets one task. A key that memory does not hold usually needs no operation
 * ({@link GridRecordStore#evictIfAbsent}). Any other key gets Hazelcast's own eviction, which takes its turn and tells the backups.
 *
 * <p><b>Invariants.</b> (1) The thread that reads the connection queues the tasks, so they overtake no earlier write of that client.
 * (2) A key is reported as done only after an eviction that ran after its message arrived. So a message may join an eviction that has not
 * run yet, and a stuck partition collects at most one for each key, however often clients ask.
 *
 * <p>Thread-safe.
 */
public final class MemberEvictions implements ClientMessages.Link {

    private record MapKey(String map, Data key) {}

    /** A key's place in an answer. */
    private record Waiter(EvictionAnswer answer, int index) {}

    private final NodeEngineImpl engine;
    private final MemoryHits memory;
    private final Map<MapKey, Eviction> notRunYet = new ConcurrentHashMap<>();

    private MemberEvictions(NodeEngineImpl engine, MemoryHits memory) {
        this.engine = engine;
        this.memory = memory;
    }

    public static void putInto(ClientMessages messages, NodeEngineImpl engine, MemoryHits memory)
            throws ReflectiveOperationException {
        PartitionRunners.link();
        messages.add(ClientMessages.Stage.MEMBER_EVICTIONS, new MemberEvictions(engine, memory));
    }

    /** A malformed message throws, and Hazelcast then closes its connection. */
    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        if (message.getMessageType() != EvictionMessage.TYPE) {
            return next.create(message, connection);
        }
        EvictionMessage request = EvictionMessage.decode(message);
        Collection<List<MessageKey>> byThread = MessageKey.byThread(engine, request.keys());
        EvictionAnswer answer = new EvictionAnswer(
                engine.getExecutionService(),
                connection,
                message.getCorrelationId(),
                request.keys().size(),
                byThread.size(),
                MapListeners.hearWrites(engine, request.map()));
        return MessagePart.start(
                engine,
                message,
                byThread,
                new MessagePart.Service(
                        request.map(),
                        (keys, _) -> serve(request.map(), keys, answer),
                        (_, error) -> answer.send(error)));
    }

    private void serve(String map, List<MessageKey> keys, EvictionAnswer answer) {
        for (MessageKey key : keys) {
            PartitionRunners.runNow(new PartitionTask(key.partition(), () -> evict(map, key, answer)));
        }
        answer.taskEnded();
    }

    private void evict(String map, MessageKey key, EvictionAnswer answer) {
        GridRecordStore records = memory.readable(map, key.partition());
        if (records != null && records.evictIfAbsent(key.key())) {
            answer.settle(key.index(), EvictionOutcome.DONE);
            return;
        }
        if (!engine.getPartitionService().getPartition(key.partition(), false).isLocal()) {
            answer.settle(key.index(), EvictionOutcome.FAILED);
            return;
        }
        Waiter waiter = new Waiter(answer, key.index());
        MapKey entry = new MapKey(map, key.key());
        Eviction earlier = notRunYet.get(entry);
        if (earlier == null || !earlier.join(waiter)) {
            new Eviction(entry, waiter).start(key.partition());
        }
    }

    /** Hazelcast's eviction, together with the answers that wait for it. */
    private final class Eviction extends EvictOperation {

        private final MapKey entry;
        private final List<Waiter> waiters = new ArrayList<>(1);
        private boolean ended;

        Eviction(MapKey entry, Waiter first) {
            super(entry.map(), entry.key(), false);
            setThreadId(CopyEviction.THREAD_ID);
            this.entry = entry;
            waiters.add(first);
        }

        /** It is tried only once, so it never follows its partition to a member where nobody sees it run. */
        void start(int partition) {
            notRunYet.put(entry, this);
            try {
                var unused = engine.getOperationService()
                        .createInvocationBuilder(MapService.SERVICE_NAME, this, partition)
                        .setTryCount(1)
                        .invoke()
                        .whenCompleteAsync((evicted, failure) -> end(failure), Runnable::run);
            } catch (RuntimeException notStarted) {
                end(notStarted);
            }
        }

        /** Returns false if the eviction has failed just now. */
        synchronized boolean join(Waiter waiter) {
            if (ended) {
                return false;
            }
            waiters.removeIf(earlier -> earlier.answer().isSent());
            return waiters.add(waiter);
        }

        @Override
        protected void runInternal() {
            super.runInternal();
            copyDropped();
        }

        /** The thread that calls this is also the only one that joins. */
        private synchronized void copyDropped() {
            notRunYet.remove(entry, this);
            waiters.forEach(waiter -> waiter.answer().awaitsOnlyBackups(waiter.index()));
        }

        private synchronized void end(@Nullable Throwable failure) {
            ended = true;
            notRunYet.remove(entry, this);
            EvictionOutcome outcome = failure == null ? EvictionOutcome.DONE : EvictionOutcome.FAILED;
            waiters.forEach(waiter -> waiter.answer().settle(waiter.index(), outcome));
        }
    }
}
