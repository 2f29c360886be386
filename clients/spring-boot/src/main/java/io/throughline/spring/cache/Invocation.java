package io.throughline.spring.cache;

import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * One call that uses a cache. Its result may come on another thread, which would not find the transaction. Thread-safe.
 *
 * @param ofThread the transaction of the thread that has made the call
 * @param announces whether an eviction only says that the method is going to change the key
 */
record Invocation(Caller caller, @Nullable CacheTransaction ofThread, MethodRun run, boolean announces) {

    static @Nullable CacheTransaction of(@Nullable Transaction transaction) {
        return transaction == null ? null : (CacheTransaction) transaction.participant(CacheTransaction::new);
    }

    Invocation as(Caller other) {
        return new Invocation(other, ofThread, run, announces);
    }

    Invocation announcing() {
        return new Invocation(caller, ofThread, run, true);
    }

    @Nullable
    CacheTransaction transaction() {
        Transaction reactive = run.reactiveTransaction();
        return reactive == null ? ofThread : of(reactive);
    }

    /** Returns what the method must evict when it ends. */
    MethodChanges changes() {
        return (MethodChanges) run.participant(() -> new MethodChanges(this::transaction));
    }

    /** The value of a put may differ from what its transaction commits, for example by a version that is raised at the flush. */
    boolean involvesTransaction() {
        return transaction() != null || run.mayHaveRunTransaction();
    }
}
