package io.throughline.mapstore.hazelcast;

import com.hazelcast.internal.util.executor.ManagedExecutorService;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.DeleteOpSteps;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutAllOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.map.impl.operation.steps.engine.StepSupplier;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.batch.MapLanes;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.correction.cluster.ConcurrentRetries;
import io.throughline.mapstore.hazelcast.correction.record.ChangesTogether;
import io.throughline.mapstore.hazelcast.correction.record.InputCheck;
import io.throughline.mapstore.hazelcast.correction.record.PutAllTogether;
import io.throughline.mapstore.hazelcast.entries.UncachedDelete;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.hazelcast.hook.StepFields;
import io.throughline.mapstore.hazelcast.shared.PatchStates;
import io.throughline.mapstore.hazelcast.shared.ResumableStore;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.speedup.EarlyLoads;
import io.throughline.mapstore.hazelcast.speedup.StackedPutAll;
import io.throughline.mapstore.hazelcast.speedup.StackedStore;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Wraps the pool on which Hazelcast calls map stores, and decides which thread takes each step. Unless a put is gathered ({@code GatheredWrites}), its path to the shard begins here:
 *
 * <ol>
 *   <li>{@link #execute} gets the put's store from the partition thread. A single store or delete that needs no load goes to the write lane
 *       of its shard ({@link ShardLanes#begin}). So does a putAll that has few entries in the partition. Everything else goes to the pool,
 *       whose threads start at step 4 and simply wait in step 5.
 *   <li>The store waits as an object, without a thread, until the lane is about to gather a batch ({@code WaitingStores}).
 *   <li>The lane's own thread begins the store ({@code StoreStack}).
 *   <li>Hazelcast's step calls {@code GridMapStore.store}, which turns key and value into a row and queues it ({@link ShardLanes#submit}).
 *   <li>The store waits for its commit ({@link ShardLanes#await}). On the lane's thread, {@code Lane.await} begins the next store inside
 *       this one instead. The innermost store has the lane write the batch.
 *   <li>{@code BatchWriter} commits the batch, or sends it again, until each row has an outcome.
 *   <li>The stores return, the innermost first. Hazelcast continues each put on its partition thread: it updates memory, sends the backups
 *       and answers. These messages share their socket writes ({@code WriteCoalescer}).
 * </ol>
 *
 * <p>Cache misses go to {@link EarlyLoads}. Two corrections apply here even if the speed-ups are switched off: {@link ConcurrentRetries},
 * and the steps {@link PutAllTogether} and {@link ChangesTogether}. Thread-safe.
 */
public final class StackingExecutor extends AbstractExecutorService implements ManagedExecutorService {

    /** Steps that call the store once, and do nothing that takes time before or after (Hazelcast 5.7.0). */
    private static final Set<Step<?>> SINGLE_STORES = Set.of(
            PutOpSteps.STORE,
            RemoveOpSteps.DELETE,
            RemoveIfSameOpSteps.DELETE,
            DeleteOpSteps.DELETE,
            UncachedDelete.STEP,
            EntryOpSteps.STORE,
            EntryOpSteps.DELETE);

    private final ManagedExecutorService pool;
    private final MapLanes mapLanes;
    private final Predicate<String> maps;
    private final EarlyLoads earlyLoads;
    private final boolean loadsEarly;
    private final boolean stacks;
    private final boolean stacksSeveral;
    private final VarHandle supplierOfRunner;
    private final ConcurrentRetries concurrentRetries;
    private final Map<Step<?>, IMapOpStep> stepsOfMany = new HashMap<>();

    private StackingExecutor(
            ManagedExecutorService pool,
            MapLanes mapLanes,
            Predicate<String> maps,
            EarlyLoads earlyLoads,
            PatchStates states)
            throws ReflectiveOperationException {
        this.pool = pool;
        this.mapLanes = mapLanes;
        this.maps = maps;
        this.earlyLoads = earlyLoads;
        this.loadsEarly = !states.isSwitchedOff(Patch.EARLY_LOADS);
        this.stacks = !states.isSwitchedOff(Patch.STACKED_STORES);
        this.stacksSeveral = !states.isSwitchedOff(Patch.STACKED_PUT_ALL);
        this.supplierOfRunner = PrivateFields.handle(StepRunner.class, "stepSupplier", StepSupplier.class);
        StepFields.link();
        this.concurrentRetries = new ConcurrentRetries(supplierOfRunner);
        stepsOfMany.putAll(PutAllTogether.IN_PLACE_OF); // another Hazelcast without these steps shows it now
        stepsOfMany.putAll(ChangesTogether.IN_PLACE_OF);
    }

    /**
     * Puts itself in the place of a pool.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    static void putInto(
            ExecutionService pools,
            MapLanes mapLanes,
            Predicate<String> maps,
            EarlyLoads earlyLoads,
            PatchStates states)
            throws ReflectiveOperationException {
        ManagedExecutorService pool = pools.getExecutor(StorePool.NAME);
        NodeHooks.replacePool(pools, ResumableStore.POOL, pool);
        NodeHooks.replacePool(pools, StorePool.NAME, new StackingExecutor(pool, mapLanes, maps, earlyLoads, states));
    }

    @Override
    public void execute(Runnable task) {
        if (!(task instanceof StepRunner runner) || mustBegin(runner)) {
            pool.execute(task);
        }
    }

    private boolean mustBegin(StepRunner runner) {
        if (concurrentRetries.callOff(runner)) {
            return false;
        }
        StepSupplier supplier = (StepSupplier) supplierOfRunner.getVolatile(runner);
        if (supplier == null || !isOfOurs(runner)) {
            return true;
        }
        Step<?> step = RoutedStep.unwrap(StepFields.step(supplier));
        IMapOpStep ours = stepsOfMany.get(step);
        if (ours != null) {
            replaceStep(supplier, ours);
        }
        State state = StepFields.state(supplier);
        EarlyLoads.Miss miss = loadsEarly && ours == null ? earlyLoads.begin(step, state, runner) : null;
        if (miss != null) {
            replaceStep(supplier, miss);
            miss.isInPlace();
            return false;
        }
        if (!stacks) {
            return true;
        }
        if (step instanceof ResumableStore) {
            return !begins(runner, false);
        }
        boolean oneOfMany = step == PutAllOpSteps.STORE_ALL;
        if (oneOfMany ? !StackedPutAll.takes(state, stacksSeveral) : !isSingleThatIsReadAtOnce(step, state)) {
            return true;
        }
        replaceStep(supplier, oneOfMany ? StackedPutAll.step(state) : new StackedStore((IMapOpStep) step));
        return !begins(runner, oneOfMany);
    }

    private boolean isOfOurs(StepRunner runner) {
        return runner.offloadedOperation() instanceof MapOperation operation && maps.test(operation.getName());
    }

    /** Here and not in the operation: a member's own putAll, or one that another member has sent on, is Hazelcast's. */
    private static void replaceStep(StepSupplier supplier, IMapOpStep step) {
        StepFields.setStep(supplier, RoutedStep.replace(StepFields.step(supplier), step));
    }

    private static boolean isSingleThatIsReadAtOnce(Step<?> step, State state) {
        return SINGLE_STORES.contains(step) && InputCheck.hasOwnTypes(state.getKey(), state.getNewValue(), state);
    }

    private boolean begins(StepRunner runner, boolean oneOfMany) {
        int partition = runner.getPartitionId();
        return mapLanes.of(((MapOperation) runner.offloadedOperation()).getName(), partition)
                .begin(runner, partition, oneOfMany);
    }

    @Override
    public String getName() {
        return pool.getName();
    }

    @Override
    public long getCompletedTaskCount() {
        return pool.getCompletedTaskCount();
    }

    @Override
    public int getMaximumPoolSize() {
        return pool.getMaximumPoolSize();
    }

    @Override
    public int getPoolSize() {
        return pool.getPoolSize();
    }

    @Override
    public int getQueueSize() {
        return pool.getQueueSize();
    }

    @Override
    public int getRemainingQueueCapacity() {
        return pool.getRemainingQueueCapacity();
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }
}
