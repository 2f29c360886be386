package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.operation.BasePutOperation;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.batch.Pending;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.AtMostOnce;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.LoadForEvent;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.HashSet;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@link GatheredWrites}, from its arrival to its answer. It has Hazelcast's own operation, which holds its place in the queue,
 * changes memory, publishes the event and makes the backup. Only the order of those steps is repeated here (5.7.0, {@code PutOpSteps}).
 *
 * <p>Only its partition's thread uses it, except for {@link #isDue} and the acknowledgements of its backups.
 */
final class OpenWrite implements OperationResponseHandler<Operation>, BatchedBackups.Caller {

    private final long began = System.nanoTime();
    private final ClientWrite call;
    private final PartitionSpecificRunnable hazelcasts;
    private final BasePutOperation operation;
    private final State state;
    private final StoreArguments arguments;
    private final GatheredWrites.Store store;
    private final Runnable wake;

    /** Counts the backups that are not acknowledged, and one more until all are sent. */
    private final AtomicInteger lacking = new AtomicInteger(1);

    private volatile @Nullable Pending awaited;
    private @Nullable PendingLoad oldRow;
    private @Nullable Object key;
    private @Nullable Object value;
    private @Nullable LocalMapStatsImpl statistics;
    private boolean queued;
    private boolean turnedAway;

    /** @param onDue is told when a load or the store has ended */
    OpenWrite(ClientWrite call, PartitionSpecificRunnable hazelcasts, State state, Consumer<OpenWrite> onDue) {
        this.call = call;
        this.hazelcasts = hazelcasts;
        this.operation = (BasePutOperation) state.getOperation();
        this.state = state;
        this.arguments = StoreArguments.of(operation.getMapContainer());
        this.store = (GatheredWrites.Store) arguments.store();
        this.wake = () -> onDue.accept(this);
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

    /** Enters the queue, and sends the store or the load of the old value. If it returns false, the write must {@link #leave}. */
    boolean begin() {
        operation.setOperationResponseHandler(this);
        return attempt(() -> {
            records().addGathered(operation, state.getNow());
            queued = true;
            key = arguments.key(call.key());
            PutOpSteps.READ.runStep(state);
            if (state.getOldValue() != null
                    || !(call.returnsOldValue() || records().setsLoad())) {
                beginStore();
                return;
            }
            oldRow = store.beginLoad(key, partition(), wake);
            turnedAway = oldRow == null;
            awaited = oldRow;
        });
    }

    private void beginStore() {
        value = arguments.value(call.value());
        awaited = store.beginStore(
                Objects.requireNonNull(key),
                value,
                records().expiryOf(state.getTtl(), state.getMaxIdle(), false),
                partition(),
                wake);
    }

    /** Tells whether its load or store has ended, or is overdue. */
    boolean isDue() {
        Pending pending = awaited;
        return pending != null && pending.needsNoWait();
    }

    /** Goes on with a write that {@link #isDue}. If it returns false, the write must {@link #leave} once the backups are sent. */
    boolean resume(BatchedBackups.Round backups) {
        Pending ended = awaited;
        awaited = null;
        return attempt(() -> {
            if (ended instanceof PendingLoad load) {
                Object loaded = call.returnsOldValue()
                        ? store.value(load)
                        : LoadForEvent.unlessUnreadable(state, () -> store.value(load));
                var row = records().getOldValueWithTtlTupleOrNull(loaded, state.getNow());
                asStep(() -> state.setOldValue(row == null ? null : Serialization.forHazelcast(row.element1)));
                beginStore();
            } else {
                finish((PendingWrite) Objects.requireNonNull(ended), backups);
            }
        });
    }

    private void finish(PendingWrite write, BatchedBackups.Round backups) {
        // This is outside a step, so that an eviction which it asks for waits behind this write.
        Object row = store.endStore(write, Objects.requireNonNull(key));
        AtMostOnce.noteStored(state);
        state.setNewValue(Serialization.forHazelcast(Objects.requireNonNullElse(row, value)));
        asStep(() -> {
            backups.checkReceivers(operation.getMapContainer(), partition());
            PutOpSteps.ON_STORE.runStep(state);
            operation.applyState(state);
            if (operation.shouldBackup()) {
                backups.add(operation, this);
            }
            try {
                operation.afterRunInternal();
            } catch (RuntimeException afterTheWrite) {
                operation.logError(afterTheWrite);
            }
        });
        MapContainer map = operation.getMapContainer();
        if (map.getMapConfig().isStatisticsEnabled()) {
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

    /** Only errors come this way. {@link AtMostOnce} lets none be retryable once the row is stored. */
    @Override
    public void sendResponse(Operation failed, Object error) {
        turnedAway = error instanceof RetryableException;
        if (!turnedAway) {
            call.answer(
                    engine().getNode().getClientEngine().getExceptionFactory().createExceptionMessage((Throwable)
                            error));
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
        if (oldRow != null) {
            oldRow.endClaim();
        }
        if (queued && records().removeGathered(operation)) {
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
