package io.throughline.spring.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One run of a cached method: when it began, which transactions it has run, and what it must evict. Spring Boot runs the cache's
 * interceptor outside the method's own transaction, so that has ended when the result reaches the cache. Until {@link #run} is called, it
 * counts from its creation. Thread-safe.
 */
public final class MethodRun {

    /** How a run has ended. */
    public enum Ending {
        CALLED_OFF,
        RETURNED,
        FAILED,
        /** A transaction of the method has committed before the failure, or the answer to its commit was lost. */
        FAILED_AFTER_COMMIT
    }

    /** What the caches keep for a method that puts or evicts. */
    public interface Participant {

        /** It must throw nothing. */
        void ended(Ending ending);
    }

    /** What has happened to a transaction that can write. */
    enum Event {
        BEGIN,
        COMMIT_SENT,
        COMMIT,
        ROLLBACK
    }

    /** @param latest the {@link System#nanoTime} of each event's last occurrence on the method's thread */
    private record Start(long nanos, Map<Event, Long> latest) {
        static Start now() {
            return new Start(System.nanoTime(), OF_THREAD.get());
        }

        boolean isFollowedBy(Event event) {
            Long last = latest.get(event);
            return last != null && last - nanos >= 0;
        }
    }

    private static final int MOST_CAUSES = 20;

    private static final ThreadLocal<Map<Event, Long>> OF_THREAD = ThreadLocal.withInitial(ConcurrentHashMap::new);

    private static final ScopedValue<MethodRun> INTERCEPTED = ScopedValue.newInstance();
    private static final ScopedValue<MethodRun> RUNNING = ScopedValue.newInstance();

    private final List<Runnable> announcements = new CopyOnWriteArrayList<>();
    private volatile Start start = Start.now();
    private volatile OptionalLong oldestEntities = OptionalLong.empty();
    private volatile boolean announced;
    private volatile boolean mayRunReactiveTransaction;
    private volatile @Nullable Transaction reactiveTransaction;
    private volatile @Nullable Participant participant;

    static void note(Event event) {
        OF_THREAD.get().put(event, System.nanoTime());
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

    /** Tells whether {@link #announce} has run, so that {@link #end} will follow. */
    public boolean hasAnnounced() {
        return announced;
    }

    /** Must be called before the method's work begins. If it throws, that work must not be done. */
    public void announce() {
        try {
            announcements.forEach(Runnable::run);
            announced = true;
        } catch (RuntimeException refused) {
            Participant changes = participant;
            if (changes != null) {
                changes.ended(Ending.CALLED_OFF);
            }
            throw refused;
        }
    }

    /** Must be called when the method's work, and Spring's puts and evictions, have ended. */
    public void end(@Nullable Throwable failure) {
        Participant changes = participant;
        if (changes != null) {
            changes.ended(failure == null ? Ending.RETURNED : endingWith(failure));
        }
    }

    private Ending endingWith(Throwable failure) {
        boolean inDoubt =
                (mayRunReactiveTransaction || start.isFollowedBy(Event.COMMIT_SENT)) && isLostConnection(failure);
        return inDoubt || start.isFollowedBy(Event.COMMIT) ? Ending.FAILED_AFTER_COMMIT : Ending.FAILED;
    }

    /** The SQL standard's class 08 is that of connections, and PostgreSQL ends a session with 57P. */
    private static boolean isLostConnection(Throwable failure) {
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

    /** Says that the method may get entities which were loaded at this {@link System#nanoTime}. */
    void mayReadAsOf(long nanos) {
        oldestEntities = OptionalLong.of(nanos);
    }

    /** Returns a {@link System#nanoTime} before anything was read that the method may use. */
    public long since() {
        return oldestEntities.orElse(start.nanos());
    }

    public boolean mayHaveRunTransaction() {
        return mayRunReactiveTransaction || start.isFollowedBy(Event.BEGIN);
    }

    public boolean hasRolledBackWrites() {
        return start.isFollowedBy(Event.ROLLBACK);
    }
}
