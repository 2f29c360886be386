package io.throughline.spring.transaction;

import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** One of Spring's transactions, which passes its callbacks on to the caches once they are used. Only its own thread may call it. */
public final class Transaction implements BiConsumer<String, Object[]> {

    /** What the caches keep for one transaction. */
    public interface Participant {

        void rolledBackToSavepoint();

        /** @param committed false also if the outcome is unknown. It may be called twice, and must throw nothing. */
        void ended(boolean committed);
    }

    /** The value of {@code TransactionSynchronization.STATUS_COMMITTED}. */
    private static final Integer COMMITTED = 0;

    private final long begun = System.nanoTime();
    private @Nullable Participant participant;

    Transaction() {}

    /** @param first creates the participant at the first call, from the {@link System#nanoTime} of the transaction's start */
    public Participant participant(LongFunction<Participant> first) {
        if (participant == null) {
            participant = first.apply(begun);
        }
        return participant;
    }

    @Override
    public void accept(String callback, Object[] arguments) {
        if (participant == null) {
            return;
        }
        switch (callback) {
            case "savepointRollback" -> participant.rolledBackToSavepoint();
            case "afterCommit" -> participant.ended(true);
            // A cache that is first used in another callback's afterCommit gets only this call.
            case "afterCompletion" -> participant.ended(COMMITTED.equals(arguments[0]));
            default -> {}
        }
    }
}
