package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.partition.InternalPartition;
import com.hazelcast.internal.partition.PartitionReplica;
import com.hazelcast.internal.partition.PartitionReplicaInterceptor;
import com.hazelcast.internal.partition.impl.InternalPartitionImpl;
import com.hazelcast.internal.partition.operation.MigrationRequestOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.engine.StepRunner;
import com.hazelcast.map.impl.tx.MapTxnOperation;
import com.hazelcast.map.impl.tx.TxnLockAndGetOperation;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationexecutor.OperationRunner;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.hazelcast.access.HazelcastRuntime;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An entry of the member's partition table that lets the running writes end before the partition migrates.
 *
 * <p>Hazelcast 5.7.0 marks a partition as migrating without regard to its stores, and checks the mark before each step of an operation
 * ({@code StepSupplier.checkPreconditions}). A write that has just been stored then fails with a retryable error, before it has changed memory
 * or published its event, and its caller sends it again. The second run finds the row that the first has written.
 *
 * <p><b>Invariant.</b> No write meets the mark between its store and its answer, unless its turn has lasted for
 * {@link RunningWrites#PATIENCE_NANOS}. {@link AtMostOnce} covers that case. Hazelcast sets the mark for two purposes:
 *
 * <ul>
 *   <li>A <i>migration</i> does not get it while writes are queued. The master then asks again, as it does whenever the mark is taken
 *       ({@code BaseMigrationOperation.setActiveMigration}). Meanwhile the writes that have not begun are turned away, as the mark would do.
 *   <li>The <i>repair of a backup</i> gets it at once, because a refused repair may not come back for seconds. The queued operations do
 *       not see it, and neither do the arriving calls on a stored map, which would be sent again in any order. The partition stays here,
 *       and a write during the copy costs at most another repair, because Hazelcast reads the
 *       replica's version before the entries ({@code PartitionReplicaSyncRequestOffloadable}).
 * </ul>
 *
 * <p>A migration does not get the mark either while {@link NewOwners} delays it.
 *
 * <p>As thread-safe as Hazelcast's, which sets and clears the mark on the partition thread.
 */
public final class WaitingPartition extends InternalPartitionImpl {

    private final RunningWrites writes;
    private final OperationRunner runner;
    private final NewOwners newOwners;
    private final Predicate<String> storedMaps;
    private final Consumer<MigrationRequestOperation> beforeMigration;
    private volatile boolean repairsBackup;

    private WaitingPartition(
            InternalPartition hazelcasts,
            RunningWrites writes,
            OperationRunner runner,
            NewOwners newOwners,
            Predicate<String> storedMaps,
            Consumer<MigrationRequestOperation> beforeMigration)
            throws ReflectiveOperationException {
        super(
                hazelcasts.getPartitionId(),
                (PartitionReplica) PrivateFields.get(InternalPartitionImpl.class, "localReplica", hazelcasts),
                hazelcasts.getReplicasCopy(),
                hazelcasts.version(),
                (PartitionReplicaInterceptor)
                        PrivateFields.get(InternalPartitionImpl.class, "interceptor", hazelcasts));
        this.writes = writes;
        this.runner = runner;
        this.newOwners = newOwners;
        this.storedMaps = storedMaps;
        this.beforeMigration = beforeMigration;
    }

    /**
     * Must be called before the member joins, because each partition's runner keeps the entry that its first operation has found.
     *
     * @param beforeMigration runs on the owner's partition thread when a migration has got the mark
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(
            NodeEngineImpl engine,
            OperationQueues queues,
            Predicate<String> storedMaps,
            Consumer<MigrationRequestOperation> beforeMigration)
            throws ReflectiveOperationException {
        OperationRunner[] runners =
                engine.getOperationService().getOperationExecutor().getPartitionOperationRunners();
        InternalPartition[] table = engine.getNode().partitionService.getInternalPartitions();
        NewOwners newOwners = new NewOwners(engine);
        for (int partition = 0; partition < table.length; partition++) {
            table[partition] = new WaitingPartition(
                    table[partition],
                    queues.writesOf(partition),
                    runners[partition],
                    newOwners,
                    storedMaps,
                    beforeMigration);
        }
        if (!(engine.getNode().partitionService.getPartition(0, false) instanceof WaitingPartition)) {
            throw new NoSuchFieldException("getInternalPartitions does not return the partition table itself");
        }
    }

    /** A migration or a promotion asks from an operation, and a repair from a plain task. */
    @Override
    public boolean setMigrating() {
        if (super.isMigrating()) {
            return false;
        }
        boolean ofOwner = HazelcastRuntime.isRunningOnPartitionThread() && isLocal();
        MigrationRequestOperation request =
                ofOwner && runner.currentTask() instanceof MigrationRequestOperation asking ? asking : null;
        if (request != null && newOwners.mustWait(request.getMigrationInfo(), System.nanoTime())) {
            return false;
        }
        if (ofOwner) {
            writes.waitedUntil(newOwners.lastLease());
        }
        repairsBackup = ofOwner && !(runner.currentTask() instanceof Operation);
        boolean marked = (!ofOwner || repairsBackup || writes.mayMigrate(System.nanoTime())) && super.setMigrating();
        if (marked && request != null) {
            beforeMigration.accept(request);
        }
        return marked;
    }

    @Override
    public boolean isMigrating() {
        return super.isMigrating() && !(repairsBackup && passesRepair());
    }

    /** A backup may apply a write again that its copy has already. That does no harm with a stored map's values, but would with a lock's count. */
    private boolean passesRepair() {
        return StepRunner.isStepRunnerCurrentlyExecutingOnPartitionThread()
                || (HazelcastRuntime.isRunningOnPartitionThread()
                        && runner.currentTask() instanceof MapOperation call
                        && !(call instanceof TxnLockAndGetOperation || call instanceof MapTxnOperation)
                        && storedMaps.test(call.getName()));
    }
}
