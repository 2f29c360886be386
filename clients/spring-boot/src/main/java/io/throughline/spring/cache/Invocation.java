package io.throughline.spring.cache;

import io.throughline.spring.transaction.InnerTransactions;
import org.jspecify.annotations.Nullable;

/** One call that uses a cache. Its result may come on another thread, which would not find the transaction. Thread-safe. */
final class Invocation {

    private final Caller caller;
    private final @Nullable CacheTransaction transaction;

    /** Null if the caches do not follow transactions. */
    private final @Nullable InnerTransactions inner;

    private volatile long since = System.nanoTime();

    Invocation(Caller caller, @Nullable CacheTransaction transaction, @Nullable InnerTransactions inner) {
        this.caller = caller;
        this.transaction = transaction;
        this.inner = inner;
    }

    Caller caller() {
        return caller;
    }

    @Nullable
    CacheTransaction transaction() {
        return transaction;
    }

    Invocation as(Caller other) {
        return new Invocation(other, transaction, inner);
    }

    /** Returns a {@link System#nanoTime} before the method began to read. */
    long since() {
        return since;
    }

    /** Spring looks into the cache before it calls the method, and after the evictions of {@code beforeInvocation}. */
    void noteLookUp() {
        since = System.nanoTime();
    }

    /** Nothing shows that a transaction's writes have lasted. PostgreSQL rolls back after a swallowed error, and Spring reports a commit. */
    boolean involvesTransaction() {
        return transaction != null || (inner != null && inner.anyHasBegun());
    }

    boolean mayHaveReadRolledBackData() {
        return inner != null && inner.anyWasRolledBack();
    }
}
