package io.throughline.mapstore.hazelcast;

import com.hazelcast.internal.util.executor.ManagedExecutorService;
import com.hazelcast.map.impl.MapEntries;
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
import io.throughline.mapstore.batch.ShardLanes;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Stands before the pool to which Hazelcast gives what a map store has to do. The way of a put to its shard begins here:
 *
 * <ol>
 *   <li>{@link #execute} gets the put's store from the partition's thread. One store or one delete, with no load before it, goes to the
 *       write lane of its shard ({@link ShardLanes#begin}), also where it is what a putAll has for the partition. All else goes to the
 *       pool, whose threads begin at step 4 and only wait in step 5; a putAll or removeAll changes its entries together there. What is
 *       under way already is not begun again.
 *   <li>The store waits as an object, without a thread, until the lane is about to gather a batch ({@code WaitingStores}).
 *   <li>The lane's own thread begins it ({@code StoreStack}).
 *   <li>Hazelcast's step calls {@code GridMapStore.store}, which makes a row of key and value and queues it ({@link ShardLanes#submit}).
 *   <li>There it waits for its commit ({@link ShardLanes#await}). On the lane's thread that means: {@code Lane.await} begins the next store
 *       inside this one, which does the same, and the innermost has the lane write the batch of them all.
 *   <li>{@code BatchWriter} commits the batch, or sends it again, until each row has its outcome.
 *   <li>The stores return, the innermost first. Hazelcast goes on with each put on its partition's thread: memory, backups, the answer.
 *       Those of one batch share the writes to their sockets ({@link Corks}).
 * </ol>
 *
 * <p>A miss, also that of a put which returns the old value, is passed to {@link EarlyLoads}. Thread-safe.
 */
final class StackingExecutor extends AbstractExecutorService implements ManagedExecutorService {

    /** Steps that call the store once, and do nothing that takes time before or after (Hazelcast 5.7.0). */
    private static final Set<Step<?>> SINGLE_STORES = Set.of(
            PutOpSteps.STORE,
            RemoveOpSteps.DELETE,
            RemoveIfSameOpSteps.DELETE,
            DeleteOpSteps.DELETE,
            EntryOpSteps.STORE,
            EntryOpSteps.DELETE);

    private final ManagedExecutorService pool;
    private final ShardLanes[] lanesByPartition;
    private final Set<String> maps;
    private final EarlyLoads earlyLoads;
    private final VarHandle supplierOfRunner;
    private final ConcurrentRetries concurrentRetries;
    private final Map<Step<?>, IMapOpStep> stepsOfMany = new HashMap<>();

    private StackingExecutor(
            ManagedExecutorService pool, ShardLanes[] lanesByPartition, Set<String> maps, EarlyLoads earlyLoads)
            throws ReflectiveOperationException {
        this.pool = pool;
        this.lanesByPartition = lanesByPartition;
        this.maps = maps;
        this.earlyLoads = earlyLoads;
        this.supplierOfRunner = PrivateFields.handle(StepRunner.class, "stepSupplier", StepSupplier.class);
        StepFields.link();
        this.concurrentRetries = new ConcurrentRetries(supplierOfRunner, lanesByPartition.length);
        stepsOfMany.putAll(PutAllTogether.IN_PLACE_OF); // another Hazelcast without these steps shows it now
        stepsOfMany.putAll(ChangesTogether.IN_PLACE_OF);
    }

    /**
     * Puts itself in the place of a pool.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    @SuppressWarnings("unchecked")
    static void putInto(
            ExecutionService pools, String name, ShardLanes[] lanesByPartition, Set<String> maps, EarlyLoads earlyLoads)
            throws ReflectiveOperationException {
        Object executors = PrivateFields.get(pools.getClass(), "executors", pools);
        ManagedExecutorService pool = pools.getExecutor(name);
        ((Map<String, ManagedExecutorService>) executors)
                .put(name, new StackingExecutor(pool, lanesByPartition, maps, earlyLoads));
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
        EarlyLoads.Miss miss = ours == null ? earlyLoads.begin(step, state, runner) : null;
        if (miss != null) {
            replaceStep(supplier, miss);
            miss.isInPlace();
            return false;
        }
        boolean oneOfMany = step == PutAllOpSteps.STORE_ALL;
        if (oneOfMany ? !isOneThatIsReadAtOnce(state.getMapEntries()) : !isSingleThatIsReadAtOnce(step, state)) {
            return true;
        }
        replaceStep(supplier, new StackedStore(ours == null ? (IMapOpStep) step : ours));
        return !begins(runner, oneOfMany);
    }

    private boolean isOfOurs(StepRunner runner) {
        return runner.offloadedOperation() instanceof MapOperation operation && maps.contains(operation.getName());
    }

    /** Here and not in the operation: a member's own putAll, or one that another member has sent on, is Hazelcast's. */
    private static void replaceStep(StepSupplier supplier, IMapOpStep step) {
        StepFields.setStep(supplier, RoutedStep.replace(StepFields.step(supplier), step));
    }

    private static boolean isSingleThatIsReadAtOnce(Step<?> step, State state) {
        return SINGLE_STORES.contains(step) && InputCheck.hasOwnTypes(state.getKey(), state.getNewValue());
    }

    /** Of a putAll, most partitions have one entry. Several are written in parts, which takes a thread. */
    private static boolean isOneThatIsReadAtOnce(MapEntries entries) {
        return entries.size() == 1 && InputCheck.hasOwnTypes(entries.getKey(0), entries.getValue(0));
    }

    private boolean begins(StepRunner runner, boolean oneOfMany) {
        int partition = runner.getPartitionId();
        return lanesByPartition[partition].begin(runner, partition, oneOfMany);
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
