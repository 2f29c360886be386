package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationexecutor.OperationRunner;
import com.hazelcast.spi.impl.operationexecutor.impl.OperationThread;
import java.lang.invoke.VarHandle;

/**
 * Lets one task of a partition thread work for several of the thread's partitions. Hazelcast refuses an invocation on any partition but
 * that of the thread's current runner (5.7.0, {@code OperationExecutorImpl.isInvocationAllowed}). Thread-safe.
 */
public final class PartitionRunners {

    private static final VarHandle CURRENT = currentRunner();

    private PartitionRunners() {}

    /** Throws a {@link LinkageError} now, and not during a call, if this Hazelcast has other fields. */
    public static void link() {}

    private static VarHandle currentRunner() {
        try {
            return PrivateFields.handle(OperationThread.class, "currentRunner", OperationRunner.class);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    /** Runs the task as if it were the next in the queue. Must be called by the thread of the task's partition, outside any operation. */
    public static void runNow(PartitionSpecificRunnable task) {
        OperationThread thread = (OperationThread) Thread.currentThread();
        OperationRunner outer = (OperationRunner) CURRENT.get(thread);
        OperationRunner inner = thread.operationRunner(task.getPartitionId());
        CURRENT.set(thread, inner);
        try {
            inner.run(task);
        } finally {
            CURRENT.set(thread, outer);
        }
    }
}
