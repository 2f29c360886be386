package io.throughline.spring.transaction;

import io.throughline.spring.transaction.MethodRun.Event;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One of the application's transactions, which passes its callbacks on to the caches once they are used. Thread-safe. */
public final class Transaction implements Callbacks.Receiver {

    /** What the caches keep for one transaction. */
    public interface Participant {

        boolean hasResults();

        void rolledBackToSavepoint();

        /** @param committed false also if the outcome is unknown. It may be called twice, and must throw nothing. */
        void ended(boolean committed);
    }

    /** The value of {@code TransactionSynchronization.STATUS_COMMITTED}. */
    private static final Integer COMMITTED = 0;

    private final OptionalLong begun;
    private final BooleanSupplier isAborted;
    private volatile @Nullable Participant participant;
    private volatile boolean commitsWrites;
    private volatile boolean aborted;
    private volatile boolean completed;

    private Transaction(OptionalLong begun, BooleanSupplier isAborted) {
        this.begun = begun;
        this.isAborted = isAborted;
    }

    /**
     * @param since a {@link System#nanoTime} before anything was read that the transaction may use
     * @param isAborted tells just before the commit whether the database will roll back instead, without an error
     */
    static Transaction beginning(long since, BooleanSupplier isAborted) {
        return new Transaction(OptionalLong.of(since), isAborted);
    }

    /** Nobody knows how old its snapshot is, so it stores no result. Only {@code afterCompletion} proves that it has ended. */
    static Transaction foundUnderWay() {
        return new Transaction(OptionalLong.empty(), () -> false);
    }

    /** @param first creates the participant at the first call, from the {@link System#nanoTime} of the transaction's start */
    public synchronized Participant participant(Function<OptionalLong, Participant> first) {
        Participant known = participant;
        if (known == null) {
            known = first.apply(begun);
            participant = known;
            if (completed) {
                known.ended(false);
            }
        }
        return known;
    }

    @Override
    public void receive(String callback, Object[] arguments) {
        Participant caches = participant;
        switch (callback) {
            case "savepointRollback" -> {
                if (caches != null) {
                    caches.rolledBackToSavepoint();
                }
            }
            case "beforeCommit" -> commitsWrites = !Boolean.TRUE.equals(arguments[0]);
            case "beforeCompletion" -> {
                if (commitsWrites) {
                    beforeCommitOfWrites(caches != null && caches.hasResults());
                }
            }
            case "afterCommit" -> {
                if (commitsWrites && !aborted) {
                    MethodRun.note(Event.COMMIT);
                }
                if (caches != null && begun.isPresent()) {
                    caches.ended(!aborted);
                }
            }
            // A cache that is first used in another callback's afterCommit gets only this call.
            case "afterCompletion" -> complete(begun.isPresent() && !aborted && COMMITTED.equals(arguments[0]));
            default -> {}
        }
    }

    /** The database is asked only if a result depends on the answer. */
    private void beforeCommitOfWrites(boolean hasResults) {
        MethodRun.note(Event.COMMIT_SENT);
        if ((hasResults || MethodRun.anyIsRunning()) && isAborted.getAsBoolean()) {
            aborted = true;
            MethodRun.note(Event.ROLLBACK);
        }
    }

    void complete(boolean committed) {
        Participant caches;
        synchronized (this) {
            completed = true;
            caches = participant;
        }
        if (caches != null) {
            caches.ended(committed);
        }
    }
}
