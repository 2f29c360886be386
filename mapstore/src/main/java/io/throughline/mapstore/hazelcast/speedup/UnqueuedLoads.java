package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.Clock;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.hazelcast.access.ReadMessage;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.correction.record.InputCheck;
import io.throughline.mapstore.hazelcast.hook.PartitionRunners;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Loads the misses that one task of a partition thread has for one map and shard, without an operation.
 *
 * <p><b>Invariant.</b> A row is used only if its partition's queue was {@linkplain GridRecordStore#isQuietFor quiet} before the load, and its {@linkplain GridRecordStore#changeStamp
 * stamp} is the same afterwards. Every write and eviction changes the stamp, so the result is the same as if the load had waited in it.
 *
 * <p>Only the partition thread uses it, except for counting the loads that have ended.
 */
final class UnqueuedLoads {

    /** The missed keys of one partition. */
    interface Misses {

        int partition();

        List<Data> keys();

        /** @param value {@link ReadMessage#ABSENT} if there is no row, and null if the load has failed */
        void settle(int index, @Nullable Data value, GridRecordStore records);

        /** Reads the keys with an operation instead. */
        void queue();
    }

    private record Begun(Misses misses, GridRecordStore records, int stamp, List<PendingLoad> loads) {}

    private final NodeEngineImpl engine;
    private final MemoryHits memory;
    private final String map;
    private final long beforeLoad = Clock.currentTimeMillis();
    private final List<Begun> begun = new ArrayList<>();

    /** Counts the loads that have not ended, and one more until all are submitted. A load can be withdrawn before that. */
    private final AtomicInteger lacking = new AtomicInteger(1);

    UnqueuedLoads(NodeEngineImpl engine, MemoryHits memory, String map) {
        this.engine = engine;
        this.memory = memory;
        this.map = map;
    }

    void add(Misses misses) {
        GridRecordStore records = memory.readable(map, misses.partition());
        if (records == null || begin(misses, records).isEmpty()) {
            misses.queue();
        }
    }

    /** Returns the loads, or none if the keys need an operation. The change feed has its own rules for loads, and a user's view can be slow for one key. */
    List<PendingLoad> begin(Misses misses, GridRecordStore records) {
        StoreArguments arguments = StoreArguments.of(records.getMapContainer());
        if (arguments.store().isWatched()
                || arguments.store().readsBack()
                || records.getInMemoryFormat() != InMemoryFormat.BINARY) {
            return List.of();
        }
        List<PendingLoad> loads = new ArrayList<>(misses.keys().size());
        for (Data key : misses.keys()) {
            boolean ordinary = records.isQuietFor(key)
                    && !records.isLocked(key)
                    && !records.isRenewing(key)
                    && InputCheck.accepts(key, records);
            PendingLoad load = ordinary ? storeOf(records).loadOf(arguments.key(key), misses.partition()) : null;
            if (load == null) {
                return List.of();
            }
            loads.add(load);
        }
        lacking.addAndGet(loads.size());
        loads.forEach(load -> load.whenDone(this::oneEnded));
        begun.add(new Begun(misses, records, records.changeStamp(), loads));
        return loads;
    }

    static EarlyLoads.Store storeOf(GridRecordStore records) {
        return (EarlyLoads.Store) StoreArguments.of(records.getMapContainer()).store();
    }

    void submitTo(ShardLanes lanes) {
        List<PendingLoad> loads = new ArrayList<>();
        begun.forEach(part -> loads.addAll(part.loads()));
        if (!loads.isEmpty() && lanes.submitSmallAtOnce(loads)) {
            oneEnded();
        } else {
            begun.forEach(part -> part.misses().queue());
        }
    }

    private void oneEnded() {
        if (lacking.decrementAndGet() == 0) {
            engine.getOperationService()
                    .execute(new PartitionTask(begun.get(0).misses().partition(), this::finishAll));
        }
    }

    private void finishAll() {
        for (Begun part : begun) {
            int partition = part.misses().partition();
            if (memory.readable(map, partition) == part.records()
                    && part.records().changeStamp() == part.stamp()) {
                PartitionRunners.runNow(new PartitionTask(partition, () -> finish(part)));
            } else {
                part.misses().queue();
            }
        }
    }

    private void finish(Begun part) {
        for (int index = 0; index < part.loads().size(); index++) {
            part.misses()
                    .settle(
                            index,
                            keep(
                                    part.records(),
                                    part.misses().keys().get(index),
                                    part.loads().get(index)),
                            part.records());
        }
    }

    /** Another message may be loading the same key. The first row to arrive counts, so that no reader goes back to an older one. */
    private @Nullable Data keep(GridRecordStore records, Data key, PendingLoad load) {
        Record<?> record = records.getRecordOrNull(key, false);
        if (record == null) {
            Object row;
            try {
                row = storeOf(records).uncountedValue(load);
            } catch (ThroughlineException leftToTheSingleGet) {
                return null;
            }
            if (row == null) {
                records.advanceChangeStamp();
                return ReadMessage.ABSENT;
            }
            record = records.onLoadRecord(
                    key,
                    records.getOldValueWithTtlTupleOrNull(Serialization.forHazelcast(row), beforeLoad),
                    false,
                    engine.getThisAddress(),
                    beforeLoad);
        }
        records.accessRecord(key, record, beforeLoad);
        return (Data) record.getValue();
    }
}
