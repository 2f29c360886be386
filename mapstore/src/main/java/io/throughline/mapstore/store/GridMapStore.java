package io.throughline.mapstore.store;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.util.ThreadUtil;
import com.hazelcast.map.MapLoaderLifecycleSupport;
import com.hazelcast.map.MapStore;
import com.hazelcast.map.PostProcessingMapStore;
import com.hazelcast.partition.Partition;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.batch.BeginAgainException;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.hazelcast.EarlyLoads;
import io.throughline.mapstore.hazelcast.PrematureDelete;
import io.throughline.mapstore.hazelcast.StoreErrors;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.RowKey;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.statement.RowWrite;
import io.throughline.mapstore.writer.Ownership;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One map's store: each call returns when its row is committed on the shard's quorum, or throws what became of it. {@code
 * StackingExecutor} tells how a put comes here, and on which thread.
 *
 * <p>Only a partition's owner writes. Where Hazelcast runs without our corrections, it calls the store on backups too (for
 * {@code setTtl} and {@code clear}), and a backup's late delete could undo an acknowledged put. It may also call the store twice for
 * one put when a partition moves, so everything here is idempotent. Thread-safe.
 *
 * <p>Post-processing, which it doesn't do, has Hazelcast keep the object that was given to the store: of an attempt, the
 * plain value that came out of its envelope (docs/attempts.md).
 */
public final class GridMapStore
        implements MapStore<Object, Object>,
                PostProcessingMapStore,
                MapLoaderLifecycleSupport,
                EarlyLoads.Store,
                StoreErrors.Source {

    /** How a store that Hazelcast has made finds the grid of its member. */
    @FunctionalInterface
    public interface Wiring {
        MapWiring of(String map, HazelcastInstance hazelcast, Properties properties);
    }

    private static final Logger log = LoggerFactory.getLogger(GridMapStore.class);

    private final Wiring wiring;
    private volatile @Nullable MapWiring map;
    private volatile @Nullable RefusedException undeclared;
    private volatile @Nullable Refusals refusals;

    public GridMapStore(Wiring wiring) {
        this.wiring = wiring;
    }

    /**
     * A map that isn't declared can be made all the same, and each of its operations is refused: a member that couldn't make it
     * could take over no partition in which another member still has it.
     */
    @Override
    public void init(HazelcastInstance hazelcast, Properties properties, String mapName) {
        try {
            map = wiring.of(mapName, hazelcast, properties);
        } catch (RefusedException e) {
            undeclared = e;
            log.warn("{}", e.getMessage());
        }
        refusals = Refusals.of(hazelcast);
    }

    private Refusals refusals() {
        return Objects.requireNonNull(refusals, "Hazelcast calls init before anything else");
    }

    @Override
    public StoreErrors errors() {
        return new OperationErrors(map(), refusals());
    }

    /** The grid outlives its maps: it ends with the member. */
    @Override
    public void destroy() {}

    private MapWiring map() {
        RefusedException refusal = undeclared;
        if (refusal != null) {
            throw refusals().answer(refusal);
        }
        return Objects.requireNonNull(map, "Hazelcast calls init before anything else");
    }

    @Override
    public void store(Object key, Object value) {
        write(Verb.PUT, key, value);
    }

    /**
     * The rows share commits. Hazelcast's own putAll never calls this in write-through, {@code PutAllTogether} does, and {@code
     * ChangesTogether}, whose keys without a value are removed.
     *
     * <p>Where one fails, others may be stored all the same. No value of them comes to memory then, so what is there is evicted.
     *
     * <p>Only an owner calls it, and it takes its time, in which a partition may go and come back: none is passed over, as all of
     * them come to memory.
     */
    @Override
    public void storeAll(Map<Object, @Nullable Object> entries) {
        WritesTogether<PendingWrite> writes = together();
        entries.forEach((key, value) -> {
            Verb verb = value == null ? Verb.REMOVE : Verb.PUT;
            writes.add(key, () -> pending(verb, key, value, map().partitionOf(key)));
        });
        writes.end();
    }

    private WritesTogether<PendingWrite> together() {
        return new WritesTogether<>(this::submitOneOfMany, this::await, map()::evict, PendingWrite::bytes);
    }

    @Override
    public void delete(Object key) {
        if (PrematureDelete.isCalling()) {
            return;
        }
        write(Verb.REMOVE, key, null);
    }

    @Override
    public void deleteAll(Collection<Object> keys) {
        WritesTogether<PendingWrite> writes = together();
        for (Object key : keys) {
            Partition partition = map().partitionOf(key);
            if (!isOfBackup(partition)) {
                writes.add(key, () -> pending(Verb.REMOVE, key, null, partition));
            }
        }
        writes.end();
    }

    private void write(Verb verb, Object key, @Nullable Object value) {
        Partition partition = map().partitionOf(key);
        PendingWrite write = pending(verb, key, value, partition);
        if (!isOfBackup(partition)) {
            try {
                submit(write);
                await(write, key);
            } catch (BeginAgainException again) {
                Attempt attempt = write.row().attempt();
                if (attempt != null) {
                    map().attempts().giveBack(Objects.requireNonNull(value), attempt);
                }
                throw again;
            }
        }
    }

    private PendingWrite pending(Verb verb, Object key, @Nullable Object value, Partition partition) {
        MapWiring map = map();
        RowOperation operation = operation(verb, map, key, partition);
        Attempt attempt = value == null ? null : map.attempts().take(value);
        try {
            RowKey.check(key);
            refuseUnopened(operation, value);
            ColumnValue column = value == null ? null : map.codec().toColumn(value);
            return new PendingWrite(new RowWrite(operation, map.table(), column, attempt), map.writeTimeout());
        } catch (InvalidRowException e) {
            throw refusals().answer(invalid(operation, e));
        } catch (ThroughlineException e) {
            throw refusals().answer(e);
        }
    }

    private void submit(PendingWrite write) {
        try {
            map().lanesOf(write.partition()).submit(write);
        } catch (ThroughlineException e) {
            // Not evicted, even if an earlier owner may have stored it: a full queue refuses thousands a second,
            // and each would be an operation and a load more.
            throw refusals().answer(e);
        }
    }

    private void submitOneOfMany(PendingWrite write) {
        write.comesWithMany();
        submit(write);
    }

    private static void refuseUnopened(RowOperation operation, @Nullable Object value) {
        if (value instanceof AttemptEnvelope) {
            throw operation.refused(
                    ErrorCode.ENVELOPE_INVALID,
                    "the value is the envelope of an attempt, which nobody has opened",
                    "Let only the resilient map make envelopes.",
                    null);
        }
    }

    /**
     * Hazelcast's backups call the store on their partition threads, and owners never do. Any other write to a partition that this member
     * doesn't own goes to its lane, which refuses it with a code.
     */
    private boolean isOfBackup(Partition partition) {
        return ThreadUtil.isRunningOnPartitionThread()
                && map().ownership().of(partition.getPartitionId()) == Ownership.State.NOT_MINE;
    }

    private void await(PendingWrite write, Object key) {
        try {
            map().lanesOf(write.partition()).await(write);
        } catch (UnknownOutcomeException e) {
            map().evict(key);
            throw refusals().answer(e);
        } catch (ThroughlineException e) {
            throw refusals().answer(e);
        }
    }

    @Override
    public @Nullable Object load(Object key) {
        return value(submit(pendingLoad(key)));
    }

    @Override
    public Map<Object, Object> loadAll(Collection<Object> keys) {
        Map<Object, PendingLoad> loads = new LinkedHashMap<>();
        for (Object key : keys) {
            PendingLoad load = pendingLoad(key);
            load.comesWithMany();
            loads.put(key, submit(load));
        }
        Map<Object, Object> values = new HashMap<>();
        loads.forEach((key, load) -> {
            Object value = value(load);
            if (value != null) {
                values.put(key, value);
            }
        });
        return values;
    }

    private PendingLoad pendingLoad(Object key) {
        MapWiring map = map();
        Partition partition = map.partitionOf(key);
        RowOperation operation = operation(Verb.LOAD, map, key, partition);
        try {
            RowKey.check(key);
            return new PendingLoad(operation, map.table(), map.readTimeout());
        } catch (InvalidRowException e) {
            throw refusals().answer(invalid(operation, e));
        }
    }

    private PendingLoad submit(PendingLoad load) {
        try {
            map().lanesOf(load.partition()).submit(load);
            return load;
        } catch (ThroughlineException e) {
            throw refusals().answer(e);
        }
    }

    @Override
    public List<PendingLoad> beginLoads(List<String> keys, int partition, boolean oneOfMany, Runnable ended) {
        MapWiring map = map();
        ShardLanes lanes = map.lanesOf(partition);
        List<PendingLoad> loads = new ArrayList<>(keys.size());
        for (String key : keys) {
            try {
                RowKey.check(key);
            } catch (InvalidRowException refusedByLoad) {
                return List.of();
            }
            RowOperation operation = new RowOperation(Verb.LOAD, map.table().map(), key, partition, lanes.shard());
            PendingLoad load = new PendingLoad(operation, map.table(), map.readTimeout());
            if (oneOfMany) {
                load.comesWithMany();
            }
            load.whenDone(ended);
            loads.add(load);
        }
        return lanes.submitAtOnce(loads) ? loads : List.of();
    }

    @Override
    public @Nullable Object value(PendingLoad load) {
        try {
            load.await();
        } catch (ThroughlineException e) {
            throw refusals().answer(e);
        }
        Object column = load.column();
        return column == null ? null : map().codec().fromColumn(column);
    }

    static RowOperation operation(Verb verb, MapWiring map, Object key, Partition partition) {
        String shard = map.lanesOf(partition.getPartitionId()).shard();
        return new RowOperation(verb, map.table().map(), RowKey.text(key), partition.getPartitionId(), shard);
    }

    private static ThroughlineException invalid(RowOperation operation, InvalidRowException invalid) {
        return operation.refused(invalid.code(), invalid.fault(), "Correct the key or the value.", null);
    }

    /** None: Hazelcast would have everybody wait until all keys are known. {@link MapLoads} reads them beside all else. */
    @Override
    public @Nullable Iterable<Object> loadAllKeys() {
        return null;
    }
}
