package io.throughline.mapstore.hazelcast;

import com.hazelcast.internal.util.executor.ExecutorType;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.hazelcast.access.MemberInternals;

/**
 * The pool on which Hazelcast calls map stores. By default it has 16 threads, which it borrows from the member's cached threads. After
 * each store, a borrowed thread waits a millisecond for more work and is then given back, which costs two more thread switches.
 */
public final class StorePool {

    static final String NAME = ExecutionService.MAP_STORE_OFFLOADABLE_EXECUTOR;

    private StorePool() {}

    /**
     * Must be called before the first store.
     *
     * @param threads applies unless {@code executor-service} in the member's configuration names the pool
     * @param ownThreads false to borrow threads as Hazelcast does
     */
    public static void register(MemberInternals member, int threads, boolean ownThreads) {
        ExecutorType type = ownThreads ? ExecutorType.CONCRETE : ExecutorType.CACHED;
        member.engine().getExecutionService().register(NAME, threads, Integer.MAX_VALUE, type);
    }
}
