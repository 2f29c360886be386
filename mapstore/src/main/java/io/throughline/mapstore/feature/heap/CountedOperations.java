package io.throughline.mapstore.feature.heap;

import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.impl.EntryRemovingProcessor;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.KeyBasedMapOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MapPartitionDestroyOperation;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.map.impl.operation.PartitionWideEntryOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.RecordStore;
import com.hazelcast.map.impl.tx.MapTxnOperation;
import com.hazelcast.spi.impl.operationservice.BackupOperation;
import com.hazelcast.spi.impl.operationservice.ReadonlyOperation;
import io.throughline.mapstore.hazelcast.correction.record.LocalOperation;
import io.throughline.mapstore.heap.Allowance;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.heap.PartitionClaims;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one map's operations in one partition, which counts the bytes that they hold. Hazelcast adds an operation before its first
 * step and removes it when it answers ({@code StepRunner}). Every caller passes through here, also an application that is a member
 * itself and so has no {@link ClientGate}. An operation that does not fit is refused by {@link #add}, before it has done anything.
 *
 * <p>Only the partition's thread uses it.
 */
final class CountedOperations extends AbstractSet<MapOperation> {

    /** Hazelcast repeats the refused parts of a call when all other parts have ended, which a sick shard can delay. */
    private static final long REPEATED_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * @param takenFrom null if no bytes were taken. The partition may be on another shard when they are given back.
     * @param call null unless the operation's answer is gathered with those of other partitions
     */
    private record Share(
            long bytes,
            @Nullable Allowance takenFrom,
            @Nullable AtomicInteger call) {
        static final Share NONE = new Share(0, null, null);
    }

    private final HeapGuard guard;
    private final String map;
    private final int partition;
    private final PartitionClaims claims;

    private final Map<MapOperation, Share> queue = new LinkedHashMap<>();
    private final Set<MapOperation> view = Collections.unmodifiableSet(queue.keySet());
    private @Nullable String refusalOfPart;
    private long partRefusedAt;
    private boolean used;

    CountedOperations(HeapGuard guard, String map, int partition) {
        this.guard = guard;
        this.map = map;
        this.partition = partition;

        this.claims = guard.loads(map, partition).watch(map, partition);
    }

    @Override
    public boolean add(MapOperation operation) {
        if (queue.containsKey(operation)) {
            return false;
        }
        Share share = operation instanceof BackupOperation ? Share.NONE : admit(operation);
        queue.put(operation, share);
        used = true;
        if (queue.size() == 1) {
            begin(share);
        }
        return true;
    }

    private Share admit(MapOperation operation) {
        if (!used) {
            checkRoomForRecordStore(operation);
        }
        AtomicInteger call = hasManyAnswers(operation) ? admitPartOfCall(operation) : null;
        if (operation instanceof ReadonlyOperation) {
            checkLinkToCaller(operation);
        }
        long bytes = bytesOf(operation);
        if (bytes <= HeapLimits.SMALL_BYTES) {
            return call == null ? Share.NONE : new Share(0, null, call);
        }
        Allowance operations = guard.operations(map, partition);
        // A commit must not fail halfway.
        if (!(operation instanceof MapTxnOperation)) {
            checkRoomFor(operation, operations);
        }
        operations.take(bytes);
        return new Share(bytes, operations, call);
    }

    /** A commit's key is locked already, and what the member does by itself or to free memory must not fail. */
    private void checkRoomForRecordStore(MapOperation operation) {
        RecordStore<?> store = operation.getRecordStore();
        if (guard.mapsFillHeap()
                && EmptyStores.areNeededBy(store.getMapContainer())
                && store.size() == 0
                && store.getLockedEntryCount() == 0
                && !(operation instanceof LocalOperation || operation instanceof MapPartitionDestroyOperation)) {
            guard.dropUnless(store, () -> used);
            throw refuse(
                    operation,
                    "maps with an index or a Near Cache keep memory in each partition, and this member's maps exceed "
                            + guard.limits().describe(guard.limits().mapsAtMost()),
                    "Destroy maps that are not in use, which keeps their rows unless they have semantics: plain");
        }
    }

    private void checkRoomFor(MapOperation operation, Allowance operations) {
        if (operations.held() >= operations.limit()) {
            throw refuse(
                    operation,
                    "the values of the operations that wait on this member for this shard take "
                            + guard.limits().describe(operations.limit()),
                    "Slow down and try again");
        }
        if (guard.entriesFillHeap() && !isFromOwnClient(operation)) {
            throw refuse(
                    operation,
                    "entries that cannot be evicted, such as locked ones, exceed "
                            + guard.limits().describe(guard.limits().entriesAtMost()),
                    "Slow down and try again");
        }
    }

    /** The gate has already decided on these, and it lets them wait first. */
    private static boolean isFromOwnClient(MapOperation operation) {
        return operation.getConnection() == null
                && !operation.getNodeEngine().getLocalMember().getUuid().equals(operation.getCallerUuid());
    }

    private static boolean hasManyAnswers(MapOperation operation) {
        return operation instanceof GetAllOperation || runsProcessorOnMany(operation);
    }

    /**
     * Hazelcast repeats each failed part of a call once, as an operation of its own ({@code InvokeOnPartitions}). That has to fail too,
     * or the caller would gather the whole answer after all.
     */
    private @Nullable AtomicInteger admitPartOfCall(MapOperation operation) {
        AtomicInteger call = guard.gathered().callOf(operation);
        String refusal = call == null ? null : guard.gathered().refusalOf(call);
        if (refusal != null) {
            rememberRefusal(refusal);
        } else if (call == null && expectsRepetition() && isRepeated(operation)) {
            refusal = refusalOfPart;
        }
        if (refusal != null) {
            throw refuse(operation, refusal, HeapLimits.ASK_FOR_LESS);
        }
        return call;
    }

    /** Whether a part of a call was refused here, which Hazelcast may still send again. */
    boolean expectsRepetition() {
        return refusalOfPart != null && System.nanoTime() - partRefusedAt < REPEATED_WITHIN_NANOS;
    }

    private void rememberRefusal(String refusal) {
        refusalOfPart = refusal;
        partRefusedAt = System.nanoTime();
    }

    /** A client sends its {@code getAll} to each partition by itself, with only the keys of that partition. */
    private boolean isRepeated(MapOperation operation) {
        return !(operation instanceof GetAllOperation
                && operation.createState().getKeys().stream().allMatch(this::belongsHere));
    }

    private boolean belongsHere(Data key) {
        return guard.engine().getPartitionService().getPartitionId(key) == partition;
    }

    /** The answer to another member is a copy of the value, and Hazelcast queues any number of them. */
    private void checkLinkToCaller(MapOperation operation) {
        if (operation.getConnection() instanceof TcpServerConnection link
                && QueuedBytes.of(link.getChannel()) > guard.limits().answers() / 2) {
            throw refuse(
                    operation,
                    "the messages that the calling member has yet to read from this one exceed "
                            + guard.limits().describe(guard.limits().answers() / 2),
                    HeapLimits.ASK_FOR_LESS);
        }
    }

    /** What an operation brings along, or what its processor may write in place of the large values in memory. */
    private long bytesOf(MapOperation operation) {
        if (operation instanceof KeyBasedMapOperation ofOneKey) {
            return sizeOf(ofOneKey.getValue());
        }
        if (operation instanceof PutAllOperation) {
            return bytesOf(operation.createState().getMapEntries());
        }
        if (writesNoValues(operation)) {
            return 0;
        }
        RecordStore<?> store = operation.getRecordStore();
        long large = HeapLimits.largePart(store.getOwnedEntryCost(), store.size());
        if (operation instanceof MultipleEntryOperation && large > 0) {
            long bytes = 0;
            for (Data key : operation.createState().getKeys()) {
                Record<?> record = store.getRecord(key);
                bytes += record == null ? 0 : record.getCost();
            }
            return bytes;
        }
        return operation instanceof PartitionWideEntryOperation ? large : 0;
    }

    private static boolean writesNoValues(MapOperation operation) {
        if (!runsProcessorOnMany(operation)) {
            return true;
        }
        EntryProcessor<?, ?, ?> processor = operation.createState().getEntryProcessor();
        return processor instanceof EntryRemovingProcessor || processor instanceof ReadOnly;
    }

    private static boolean runsProcessorOnMany(MapOperation operation) {
        return operation instanceof MultipleEntryOperation || operation instanceof PartitionWideEntryOperation;
    }

    private static long bytesOf(MapEntries entries) {
        long bytes = 0;
        for (int index = 0; index < entries.size(); index++) {
            bytes += sizeOf(entries.getKey(index)) + sizeOf(entries.getValue(index));
        }
        return bytes;
    }

    private static int sizeOf(@Nullable Data data) {
        return data == null ? 0 : data.totalSize();
    }

    private RuntimeException refuse(MapOperation operation, String what, String wayOut) {
        String story = "operation on map '" + map + "' (partition " + partition + "): " + what;
        if (operation instanceof ReadonlyOperation) {
            return guard.overloads().refuse(story, wayOut);
        }
        if (runsProcessorOnMany(operation)) {
            return guard.overloads().unknown(story + ". The processor may have run in other partitions", wayOut);
        }
        String others = operation instanceof KeyBasedMapOperation ? "" : "The call may have changed other partitions. ";
        return guard.overloads().refuseWrite(partition, story, others + wayOut);
    }

    private void begin(Share share) {
        AtomicInteger call = share.call();
        claims.operationBegins(
                call == null ? () -> null : () -> guard.gathered().refusalOf(call));
    }

    @Override
    public boolean remove(Object operation) {
        Share share = queue.remove(operation);
        if (share == null) {
            return false;
        }
        String refusal = claims.operationEnds();
        Allowance takenFrom = share.takenFrom();
        if (takenFrom != null) {
            takenFrom.giveBack(share.bytes(), true);
        }
        AtomicInteger call = share.call();
        if (call != null && refusal != null) {
            rememberRefusal(refusal);
        } else if (call != null && ((MapOperation) operation).getResponse() instanceof MapEntries answer) {
            guard.gathered().add(call, bytesOf(answer));
        }
        if (!queue.isEmpty()) {
            begin(queue.values().iterator().next());
        }
        return true;
    }

    @Override
    public boolean contains(Object operation) {
        return queue.containsKey(operation);
    }

    @Override
    public Iterator<MapOperation> iterator() {
        return view.iterator();
    }

    @Override
    public int size() {
        return queue.size();
    }
}
