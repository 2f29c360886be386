package io.throughline.spring.transaction;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells of the transactions that a thread has run since a cached method was called. Spring Boot runs the cache's interceptor outside the
 * method's own transaction, so that has ended when the result reaches the cache. Thread-safe.
 */
public final class InnerTransactions {

    private record Counts(AtomicLong begun, AtomicLong rolledBack) {}

    private static final ThreadLocal<Counts> OF_THREAD =
            ThreadLocal.withInitial(() -> new Counts(new AtomicLong(), new AtomicLong()));

    private final Counts counts = OF_THREAD.get();
    private final long begun = counts.begun().get();
    private final long rolledBack = counts.rolledBack().get();

    /** Begins to count the current thread's transactions. */
    public InnerTransactions() {}

    static void noteBegin() {
        OF_THREAD.get().begun().incrementAndGet();
    }

    static void noteRollback() {
        OF_THREAD.get().rolledBack().incrementAndGet();
    }

    public boolean anyHasBegun() {
        return counts.begun().get() != begun;
    }

    public boolean anyWasRolledBack() {
        return counts.rolledBack().get() != rolledBack;
    }
}
