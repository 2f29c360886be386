package io.throughline.spring.transaction;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a cached method: when it began, and which transactions it has run. Spring Boot runs the cache's interceptor outside the
 * method's own transaction, so that has ended when the result reaches the cache. Until {@link #run} is called, it counts from its creation.
 * Thread-safe.
 */
public final class MethodRun {

    private record Counts(AtomicLong begun, AtomicLong rolledBack) {}

    private record Start(long nanos, Counts counts, long begun, long rolledBack) {
        static Start now() {
            Counts counts = OF_THREAD.get();
            return new Start(
                    System.nanoTime(),
                    counts,
                    counts.begun().get(),
                    counts.rolledBack().get());
        }
    }

    private static final ThreadLocal<Counts> OF_THREAD =
            ThreadLocal.withInitial(() -> new Counts(new AtomicLong(), new AtomicLong()));

    private static final ThreadLocal<@Nullable MethodRun> INTERCEPTED = new ThreadLocal<>();

    private final List<Runnable> afterTransactions = new CopyOnWriteArrayList<>();
    private volatile Start start = Start.now();

    static void noteBegin() {
        OF_THREAD.get().begun().incrementAndGet();
    }

    static void noteRollback() {
        OF_THREAD.get().rolledBack().incrementAndGet();
    }

    /** Returns the run for which Spring resolves the caches, or a new one if the interceptor is not ours. */
    public static MethodRun intercepted() {
        MethodRun run = INTERCEPTED.get();
        return run == null ? new MethodRun() : run;
    }

    /** Makes this the {@link #intercepted} run while the interceptor works. */
    public <T extends @Nullable Object> T intercept(Supplier<T> interceptor) {
        MethodRun outer = INTERCEPTED.get();
        INTERCEPTED.set(this);
        try {
            return interceptor.get();
        } finally {
            INTERCEPTED.set(outer);
        }
    }

    /** Runs the method itself. Spring does that on another thread after an asynchronous look-up. */
    public <T extends @Nullable Object> T run(Supplier<T> method) {
        start = Start.now();
        try {
            return method.get();
        } finally {
            if (hasBegunTransaction()) {
                afterTransactions.forEach(Runnable::run);
            }
        }
    }

    /** Has a step run when the method ends, if it has run a transaction. The step must throw nothing. */
    public void afterOwnTransactions(Runnable step) {
        afterTransactions.add(step);
    }

    /** Returns a {@link System#nanoTime} before the method began to read. */
    public long since() {
        return start.nanos();
    }

    public boolean hasBegunTransaction() {
        Start from = start;
        return from.counts().begun().get() != from.begun();
    }

    public boolean hasRolledBackWrites() {
        Start from = start;
        return from.counts().rolledBack().get() != from.rolledBack();
    }
}
