package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.spi.impl.operationservice.BlockingOperation;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;

/**
 * Lets a call keep its place in the queue, however long it waits for a shard.
 *
 * <p>Hazelcast 5.7.0 turns an operation away if its turn comes after the call timeout, which is 60 s by default ({@code
 * StepSupplier.checkPreconditions}). If it is a {@link BlockingOperation}, as gets, puts and processors on one key are, its member sends it
 * again with a new timeout, as often as needed ({@code Invocation.notifyCallTimeout}). While that member waits, the timeout only
 * moves the call behind later ones, and an older asynchronous put then overwrites a newer one of the same thread.
 */
public final class CallTimeouts {

    private CallTimeouts() {}

    /** Leaves an operation at least half of its timeout. It does not become quite new, because only old attempts share a commit. */
    static void renew(Operation operation) {
        if (wouldBeSentAgain(operation)) {
            long now = operation.getNodeEngine().getClusterService().getClusterTime();
            long oldest = now - operation.getCallTimeout() / 2;
            OperationAccessor.setInvocationTime(operation, Math.max(operation.getInvocationTime(), oldest));
        }
    }

    /** Tells whether Hazelcast would turn a queued operation away if its turn came now. */
    public static boolean isOver(Operation operation) {
        return !wouldBeSentAgain(operation)
                && operation.getNodeEngine().getOperationService().isCallTimedOut(operation);
    }

    /** Only another member's call has a connection. It closes when that member leaves, whereas its address may come back. */
    private static boolean wouldBeSentAgain(Operation operation) {
        ServerConnection caller = operation.getConnection();
        return operation instanceof BlockingOperation && (caller == null || caller.isAlive());
    }
}
