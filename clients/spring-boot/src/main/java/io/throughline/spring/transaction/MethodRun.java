package io.throughline.spring.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a cached method: when it began, which transactions it has run, and what it must evict. Spring Boot runs the cache's
 * interceptor outside the method's own transaction, so that has ended when the result reaches the cache. Until {@link #run} is called, it
 * counts from its creation. Thread-safe.
 */
public final class MethodRun {

    /** What the caches keep for a method that puts or evicts. Neither call may throw. */
    public interface Participant {

        /** @param commitInDoubt whether the method has failed because the answer to a commit was lost */
        void ended(boolean commitInDoubt);

        /** Says that the method will not run. */
        void calledOff();
    }

    private record Counts(AtomicLong begun, AtomicLong commits, AtomicLong rolledBack) {}

    private record Start(long nanos, Counts counts, long begun, long commits, long rolledBack) {
        static Start now() {
            Counts counts = OF_THREAD.get();
            return new Start(
                    System.nanoTime(),
                    counts,
                    counts.begun().get(),
                    counts.commits().get(),
                    counts.rolledBack().get());
        }
    }

    private static final int MOST_CAUSES = 20;

    private static final ThreadLocal<Counts> OF_THREAD =
            ThreadLocal.withInitial(() -> new Counts(new AtomicLong(), new AtomicLong(), new AtomicLong()));

    private static final ScopedValue<MethodRun> INTERCEPTED = ScopedValue.newInstance();
    private static final ScopedValue<MethodRun> RUNNING = ScopedValue.newInstance();

    private final List<Runnable> announcements = new CopyOnWriteArrayList<>();
    private volatile Start start = Start.now();
    private volatile boolean mayRunReactiveTransaction;
    private volatile @Nullable Transaction reactiveTransaction;
    private volatile @Nullable Participant participant;

    static void noteBegin() {
        OF_THREAD.get().begun().incrementAndGet();
    }

    static void noteCommit() {
        OF_THREAD.get().commits().incrementAndGet();
    }

    static void noteRollback() {
        OF_THREAD.get().rolledBack().incrementAndGet();
    }

    static boolean anyIsRunning() {
        return RUNNING.isBound();
    }

    /** Returns the run for which Spring resolves the caches, or a new one if the interceptor is not ours. */
    public static MethodRun intercepted() {
        return INTERCEPTED.isBound() ? INTERCEPTED.get() : new MethodRun();
    }

    /** Makes this the {@link #intercepted} run while the interceptor works. */
    public <T extends @Nullable Object> T intercept(Supplier<T> interceptor) {
        return ScopedValue.where(INTERCEPTED, this).call(interceptor::get);
    }

    /** Runs the method itself. Spring does that on another thread after an asynchronous look-up. */
    public <T extends @Nullable Object> T run(Supplier<T> method) {
        start = Start.now();
        return ScopedValue.where(RUNNING, this).call(method::get);
    }

    /** @param announcement tells a cache what the method is going to change */
    public void add(Runnable announcement) {
        announcements.add(announcement);
    }

    public boolean changesCaches() {
        return !announcements.isEmpty();
    }

    /** Must be called before the method's work begins. If it throws, that work must not be done. */
    public void announce() {
        try {
            announcements.forEach(Runnable::run);
        } catch (RuntimeException refused) {
            Participant changes = participant;
            if (changes != null) {
                changes.calledOff();
            }
            throw refused;
        }
    }

    /** Must be called when the method's work, and Spring's puts and evictions, have ended. */
    public void end(@Nullable Throwable failure) {
        Participant changes = participant;
        if (changes != null) {
            Start from = start;
            boolean mayHaveCommitted =
                    mayRunReactiveTransaction || from.counts().commits().get() != from.commits();
            changes.ended(mayHaveCommitted && isLostConnection(failure));
        }
    }

    /** The SQL standard's class 08 is that of connections, and PostgreSQL ends a session with 57P. */
    private static boolean isLostConnection(@Nullable Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .limit(MOST_CAUSES)
                .anyMatch(cause -> cause instanceof IOException
                        || (cause instanceof SQLException sql
                                && String.valueOf(sql.getSQLState()).matches("08...|57P..|40003")));
    }

    public synchronized Participant participant(Supplier<Participant> first) {
        Participant known = participant;
        if (known == null) {
            known = first.get();
            participant = known;
        }
        return known;
    }

    /** @param transaction the subscriber's, if it has one */
    void subscribedWhereTransactionsAreReactive(@Nullable Transaction transaction) {
        mayRunReactiveTransaction = true;
        reactiveTransaction = transaction;
    }

    public @Nullable Transaction reactiveTransaction() {
        return reactiveTransaction;
    }

    /** Returns a {@link System#nanoTime} before the method began to read. */
    public long since() {
        return start.nanos();
    }

    public boolean mayHaveRunTransaction() {
        Start from = start;
        return mayRunReactiveTransaction || from.counts().begun().get() != from.begun();
    }

    public boolean hasRolledBackWrites() {
        Start from = start;
        return from.counts().rolledBack().get() != from.rolledBack();
    }
}
