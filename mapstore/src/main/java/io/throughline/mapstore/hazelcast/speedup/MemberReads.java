package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.hazelcast.access.ReadMessage;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;
import io.throughline.mapstore.hazelcast.hook.PartitionRunners;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@link ReadMessage}s. Each partition thread gets one task, which reads its hits from memory. The other keys go to
 * {@link UnqueuedLoads}, or to one {@link MissesOperation} for each partition. Nothing is invoked, forwarded or tried again.
 *
 * <p><b>Invariants.</b> (1) The thread that reads the connection queues the tasks, so they overtake no earlier write of that client.
 * (2) A key gets the value that a get would return, or stays unanswered. The client then sends that get, which waits, follows a migration
 * or reports the error.
 *
 * <p>Thread-safe.
 */
public final class MemberReads implements ClientMessages.Link {

    /** What an operation and its steps take beside their keys. */
    private static final int BYTES_OF_OPERATION = 1 << 10;

    /** So few misses are loaded at once, as single gets are. More gain from a lane's short wait for a fuller query. */
    private static final int FEW_PARTITIONS = 8;

    /** No invocation has this id. An operation without one would be taken for a part of a call on many partitions. */
    private static final long NO_INVOCATION = Long.MAX_VALUE;

    private final NodeEngineImpl engine;
    private final MemoryHits memory;
    private final GetCounts counts;
    private final MapLanes lanes;
    private final ReadAnswers answers;

    private MemberReads(NodeEngineImpl engine, MemoryHits memory, GetCounts counts, MapLanes lanes) {
        this.engine = engine;
        this.memory = memory;
        this.counts = counts;
        this.lanes = lanes;
        this.answers = new ReadAnswers(
                engine.getExecutionService(), HeapLimits.ofThisJvm(0).readMessages());
    }

    public static void putInto(
            ClientMessages messages, NodeEngineImpl engine, MemoryHits memory, GetCounts counts, MapLanes lanes)
            throws ReflectiveOperationException {
        PartitionRunners.link();
        messages.add(ClientMessages.Stage.MEMBER_READS, new MemberReads(engine, memory, counts, lanes));
    }

    /** A malformed message throws, and Hazelcast then closes its connection. */
    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        if (message.getMessageType() != ReadMessage.TYPE) {
            return next.create(message, connection);
        }
        ReadMessage request = ReadMessage.decode(message);
        Collection<List<MessageKey>> byThread = MessageKey.byThread(engine, request.keys());
        ReadAnswers.Answer answer = answers.begin(request, message.getCorrelationId(), connection);
        // The single gets of the unanswered keys will meet a part's error too.
        return MessagePart.start(
                engine,
                message,
                byThread,
                new MessagePart.Service(
                        request.map(),
                        (keys, client) -> serve(request, keys, client, answer),
                        (_, _) -> answer.send()));
    }

    private void serve(ReadMessage request, List<MessageKey> keys, UUID client, ReadAnswers.Answer answer) {
        Map<Integer, List<MessageKey>> missed = readHits(request.map(), keys, answer);
        if (request.memoryOnly()) {
            missed.values().forEach(its -> its.forEach(wanted -> answer.settle(wanted.index(), null)));
            return;
        }
        Map<ShardLanes, UnqueuedLoads> byShard = new HashMap<>();
        missed.forEach((partition, its) -> byShard.computeIfAbsent(
                        lanes.of(request.map(), partition), first -> new UnqueuedLoads(engine, memory, request.map()))
                .add(new Misses(request, client, answer, its)));
        byShard.forEach((shard, loads) -> loads.submitTo(shard));
        if (missed.size() <= FEW_PARTITIONS) {
            missed.keySet()
                    .forEach(partition -> lanes.of(request.map(), partition).allLoadsCame());
        }
    }

    /** Returns the other keys by their partition. */
    private Map<Integer, List<MessageKey>> readHits(String map, List<MessageKey> keys, ReadAnswers.Answer answer) {
        Map<Integer, List<MessageKey>> missed = new HashMap<>();
        GridRecordStore lastHit = null;
        int hits = 0;
        for (MessageKey wanted : keys) {
            GridRecordStore records = memory.readable(map, wanted.partition());
            Data value = records == null ? null : memory.read(records, wanted.key());
            if (value == null) {
                missed.computeIfAbsent(wanted.partition(), first -> new ArrayList<>())
                        .add(wanted);
            } else if (answer.settle(wanted.index(), value)) {
                counts.count(map, true);
                lastHit = records;
                hits++;
            }
        }
        if (lastHit != null) {
            memory.countInStatistics(lastHit, hits, answer.ageNanos());
        }
        return missed;
    }

    /** Takes the missed keys of one partition into the answer. */
    private final class Misses implements UnqueuedLoads.Misses, OperationResponseHandler<MissesOperation> {

        private final ReadAnswers.Answer answer;
        private final String map;
        private final UUID caller;
        private final long threadId;
        private final List<MessageKey> wanted;
        private final List<Data> keys;

        Misses(ReadMessage request, UUID caller, ReadAnswers.Answer answer, List<MessageKey> wanted) {
            this.answer = answer;
            this.map = request.map();
            this.caller = caller;
            this.threadId = request.threadId();
            this.wanted = wanted;
            this.keys = new ArrayList<>(wanted.size());
            wanted.forEach(each -> keys.add(each.key()));
        }

        @Override
        public int partition() {
            return wanted.get(0).partition();
        }

        @Override
        public List<Data> keys() {
            return keys;
        }

        @Override
        public void settle(int index, @Nullable Data value, @Nullable GridRecordStore records) {
            if (answer.settle(wanted.get(index).index(), value) && records != null) {
                counts.count(records.getName(), false);
                memory.countInStatistics(records, 1, answer.ageNanos());
            }
        }

        /** The operation can outlast its request, which the heap's gate counts, so it takes room of its own. */
        @Override
        public void queue() {
            if (!answers.take(bytes())) {
                wanted.forEach(each -> answer.settle(each.index(), null));
                return;
            }
            MissesOperation read = new MissesOperation(map, new ArrayList<>(keys), threadId);
            read.setNodeEngine(engine).setPartitionId(partition()).setCallerUuid(caller);
            OperationAccessor.setCallerAddress(read, engine.getThisAddress());
            OperationAccessor.setCallId(read, NO_INVOCATION);
            read.setOperationResponseHandler(this);
            PartitionRunners.runNow(new PartitionTask(
                    partition(), () -> engine.getOperationService().run(read)));
        }

        private long bytes() {
            return BYTES_OF_OPERATION
                    + keys.stream().mapToLong(Data::getHeapCost).sum();
        }

        @Override
        public void sendResponse(MissesOperation read, @Nullable Object result) {
            answers.giveBack(bytes());
            GridRecordStore records = read.getRecordStore() instanceof GridRecordStore ours ? ours : null;
            for (int index = 0; index < keys.size(); index++) {
                settle(index, result instanceof MapEntries found ? valueOf(keys.get(index), found) : null, records);
            }
        }

        private static Data valueOf(Data key, MapEntries found) {
            for (int index = 0; index < found.size(); index++) {
                if (found.getKey(index).equals(key)) {
                    return found.getValue(index);
                }
            }
            return ReadMessage.ABSENT;
        }
    }
}
