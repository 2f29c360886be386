package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.operation.steps.PutAllOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.batch.Pending;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.AtMostOnce;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.correction.record.StoreStep;
import io.throughline.mapstore.hazelcast.entries.LoadForEvent;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.Conditions;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.Stored;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.Stores;
import io.throughline.mapstore.hazelcast.speedup.ClientWrite.Kind;
import io.throughline.mapstore.internal.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@link GatheredWrites}, from its arrival to its answer. It has Hazelcast's own operation, which holds its place in the queue,
 * changes memory and publishes the events. Only the order of those steps is repeated here (5.7.0), and it is the same for every kind:
 * read the old values, store, change memory, send the backups, answer.
 *
 * <p>Only its partition's thread uses it, except for {@link #isDue} and the acknowledgements of its backups.
 */
final class OpenWrite implements OperationResponseHandler<Operation>, BatchedBackups.Caller {

    /** One key of the call. */
    private static final class Row {
        final Data data;
        final Object key;

        @Nullable
        Object oldValue;

        @Nullable
        PendingLoad load;

        @Nullable
        Object value;

        Row(Data data, Object key) {
            this.data = data;
            this.key = key;
        }
    }

    private final long began = System.nanoTime();
    private final ClientWrite call;
    private final PartitionSpecificRunnable hazelcasts;
    private final MapOperation operation;
    private final State state;
    private final StoreArguments arguments;
    private final GatheredWrites.Store store;
    private final Runnable wake;
    private final List<Row> rows;

    /** Counts the backups that are not acknowledged, and one more until all are sent. */
    private final AtomicInteger lacking = new AtomicInteger(1);

    private volatile @Nullable List<? extends Pending> awaited;
    private @Nullable Stores stores;
    private @Nullable LocalMapStatsImpl statistics;
    private boolean queued;
    private boolean turnedAway;

    /** @param onDue is told when a load or a store has ended */
    OpenWrite(ClientWrite call, PartitionSpecificRunnable hazelcasts, State state, Consumer<OpenWrite> onDue) {
        this.call = call;
        this.hazelcasts = hazelcasts;
        this.operation = state.getOperation();
        this.state = state;
        this.arguments = StoreArguments.of(operation.getMapContainer());
        this.store = (GatheredWrites.Store) arguments.store();
        this.wake = () -> onDue.accept(this);
        this.rows = new ArrayList<>(call.keys().size());
    }

    int partition() {
        return call.partition();
    }

    private GridRecordStore records() {
        return (GridRecordStore) state.getRecordStore();
    }

    private NodeEngineImpl engine() {
        return (NodeEngineImpl) operation.getNodeEngine();
    }

    /** A delete needs to know only whether there was an entry. Its batch finds that out, except in a user's table. */
    private boolean needsOldValues() {
        return switch (call.kind()) {
            case PUT, REMOVE -> true;
            case SET -> records().setsLoad();
            case DELETE -> arguments.store().readsBack();
            case PUT_ALL -> ((PutAllOperation) operation).isHasMapListener();
            case SETS, SET_ALL -> false;
        };
    }

    /** Enters the queue, and sends the stores or the loads of the old values. If it returns false, the write must {@link #leave}. */
    boolean begin() {
        operation.setOperationResponseHandler(this);
        return attempt(() -> {
            records().addGathered(operation, call.keys(), state.getNow());
            queued = true;
            records().correctQueryCaches(state);
            for (Data key : call.keys()) {
                Row row = new Row(key, arguments.key(key));
                Record<?> record = records().getRecordOrNull(key, false);
                row.oldValue = record == null ? null : record.getValue();
                rows.add(row);
            }
            List<Row> missing = needsOldValues() ? Lists.filter(rows, row -> row.oldValue == null) : List.of();
            if (missing.isEmpty()) {
                beginStores();
            } else {
                beginLoads(missing);
            }
        });
    }

    private void beginLoads(List<Row> missing) {
        List<PendingLoad> loads =
                store.beginLoadsBesideOthers(Lists.map(missing, row -> row.key), partition(), call.isOneOfMany(), wake);
        for (int index = 0; index < loads.size(); index++) {
            missing.get(index).load = loads.get(index);
        }
        turnedAway = loads.isEmpty();
        awaited = turnedAway ? null : loads;
    }

    private void beginStores() {
        Map<Object, @Nullable Object> changes = new LinkedHashMap<>();
        for (int index = 0; index < rows.size(); index++) {
            Row row = rows.get(index);
            row.value = call.removes() ? null : arguments.value(call.values().get(index));
            changes.put(row.key, row.value == null ? null : records().forStore(row.value, call.ttl(), Record.UNSET));
        }
        stores = arguments.store().beginStores(changes, Conditions.NONE, partition(), call.isOneOfMany(), wake);
        awaited = stores.sent();
    }

    /** Tells whether its loads or stores have all ended, or are overdue. */
    boolean isDue() {
        List<? extends Pending> all = awaited;
        if (all == null) {
            return false;
        }
        for (Pending pending : all) {
            if (!pending.needsNoWait()) {
                return false;
            }
        }
        return true;
    }

    /** Goes on with a write that {@link #isDue}. If it returns false, the write must {@link #leave} once the backups are sent. */
    boolean resume(BatchedBackups.Round backups) {
        awaited = null;
        return attempt(() -> {
            if (stores == null) {
                takeLoads();
            } else {
                finish(stores, backups);
            }
        });
    }

    private void takeLoads() {
        for (Row row : rows) {
            if (row.load != null) {
                var loaded = records().getOldValueWithTtlTupleOrNull(valueOf(row.load), state.getNow());
                row.oldValue = loaded == null ? null : Serialization.forHazelcast(loaded.element1);
            }
        }
        asStep(() -> {});
        if (call.kind() == Kind.REMOVE && rows.get(0).oldValue == null) {
            succeed();
        } else {
            beginStores();
        }
    }

    private @Nullable Object valueOf(PendingLoad load) {
        return call.kind() == Kind.SET || call.kind() == Kind.DELETE
                ? LoadForEvent.unlessUnreadable(state, () -> store.value(load))
                : store.value(load);
    }

    private void finish(Stores ended, BatchedBackups.Round backups) {
        // This is outside a step, so that an eviction which it asks for waits behind this write.
        Stored stored = ended.await();
        AtMostOnce.noteStored(state);
        for (Row row : rows) {
            if (row.value != null) {
                row.value = Serialization.forHazelcast(stored.rows().getOrDefault(row.key, row.value));
            } else if (row.oldValue == null && row.load == null && stored.hadEntry(row.key)) {
                row.oldValue = StoreStep.UNREAD;
            }
        }
        asStep(() -> {
            backups.checkReceivers(operation.getMapContainer(), partition());
            changeMemory();
            operation.applyState(state);
            rows.forEach(row -> backups.add(records(), row.data, this));
            try {
                if (call.isOneOfMany()) {
                    PutAllOpSteps.AFTER_RUN.runStep(state);
                }
                operation.afterRunInternal();
            } catch (RuntimeException afterTheWrite) {
                operation.logError(afterTheWrite);
            }
        });
        succeed();
    }

    private void changeMemory() {
        Row first = rows.get(0);
        switch (call.kind()) {
            case SET, PUT ->
                PutOpSteps.ON_STORE.runStep(state.setOldValue(first.oldValue).setNewValue(first.value));
            case DELETE, REMOVE -> {
                StoreStep.countRemoval(state.setOldValue(first.oldValue));
                RemoveOpSteps.ON_DELETE.runStep(state);
            }
            case SETS, SET_ALL, PUT_ALL -> {
                Map<Data, @Nullable Object> values = new HashMap<>();
                List<Object> oldValues = new ArrayList<>();
                for (Row row : rows) {
                    values.put(row.data, row.value);
                    if (row.oldValue != null) {
                        oldValues.add(row.data);
                        oldValues.add(BiTuple.of(row.oldValue, (long) Record.UNSET));
                    }
                }
                state.setResult(values);
                PutAllOpSteps.PROCESS.runStep(state.setLoadedKeyAndOldValueWithTtlPairs(oldValues));
            }
        }
    }

    private void succeed() {
        if (operation.getMapContainer().getMapConfig().isStatisticsEnabled()) {
            statistics = arguments.service().getLocalMapStatsProvider().getLocalMapStatsImpl(call.map());
        }
        acknowledged();
    }

    /** Checks first that the member still serves the partition, as {@code StepSupplier} does before each step. */
    private void asStep(Runnable step) {
        operation.checkMapExists(); // A migration may have replaced the record store.
        state.init(operation.getRecordStore(), operation);
        StepRunner.CURRENTLY_EXECUTING_ON_PARTITION_THREAD.set(true);
        try {
            records().beforeOperation();
            UtilSteps.getPartitionOperationRunner(state).ensureNodeAndClusterHealth(operation);
            step.run();
        } finally {
            StepRunner.CURRENTLY_EXECUTING_ON_PARTITION_THREAD.set(false);
        }
    }

    /** Returns whether the write waits for its shard afterwards. */
    private boolean attempt(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error failure) {
            UtilSteps.getPartitionOperationRunner(state).handleOperationError(operation, failure);
        }
        return awaited != null;
    }

    /** Only errors come this way. {@link AtMostOnce} lets none be retryable once a row is stored. */
    @Override
    public void sendResponse(Operation failed, Object error) {
        turnedAway = error instanceof RetryableException;
        if (!turnedAway) {
            call.fail((Throwable) error, engine().getNode().getClientEngine().getExceptionFactory());
        }
    }

    @Override
    public void awaitsOneMore() {
        lacking.incrementAndGet();
    }

    @Override
    public void acknowledged() {
        if (lacking.decrementAndGet() == 0) {
            if (statistics != null) {
                call.count(statistics, System.nanoTime() - began);
            }
            call.succeed(operation.getResponse());
        }
    }

    /** Gives up its place. The last write to leave starts the operations that have waited, and one that was turned away begins again. */
    void leave() {
        for (Row row : rows) {
            if (row.load != null) {
                row.load.endClaim();
            }
        }
        if (queued && records().removeGathered(operation, call.keys())) {
            // A runner takes whatever is at the head of the queue.
            StepRunner next = new StepRunner(operation);
            next.init(engine(), new HashSet<>());
            next.run();
        }
        if (turnedAway) {
            hazelcasts.run();
        }
    }
}
