package io.throughline.torture.nemesis;

import java.util.List;
import java.util.Optional;

/** One kind of fault. One at a time: healed before it begins again. */
public interface FaultInjector {

    /**
     * @param target as {@link Step#target}
     * @return whom it struck
     * @throws RuntimeException if it struck nobody
     */
    String begin(int target);

    /** Undoes what {@link #begin} did; what ended by it is started again by the watches. Idempotent. */
    void heal();

    /**
     * Called when all faults of the round are healed, for a fault from which the grid must recover before the rest of it is undone.
     *
     * @return what did not recover in time, a line each
     */
    default List<String> awaitRecovery() throws InterruptedException {
        return List.of();
    }

    /** Says why the fault did not happen although {@link #begin} returned. It is called after {@link #awaitRecovery}. */
    default Optional<String> whyMissed() {
        return Optional.empty();
    }
}
