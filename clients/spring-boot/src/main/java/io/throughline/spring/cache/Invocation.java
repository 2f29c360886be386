package io.throughline.spring.cache;

import io.throughline.spring.transaction.MethodRun;
import org.jspecify.annotations.Nullable;

/** One call that uses a cache. Its result may come on another thread, which would not find the transaction. Thread-safe. */
record Invocation(Caller caller, @Nullable CacheTransaction transaction, MethodRun run) {

    Invocation as(Caller other) {
        return new Invocation(other, transaction, run);
    }

    /** Nothing shows that a transaction's writes have lasted. PostgreSQL rolls back after a swallowed error, and Spring reports a commit. */
    boolean involvesTransaction() {
        return transaction != null || run.hasBegunTransaction();
    }
}
