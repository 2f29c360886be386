package io.throughline.client.direct;

/** Where what blocks waits for its turn. Thread-safe. */
public interface Turns {

    /** Runs it later, on another thread. False where it has no place for it. */
    boolean offer(Runnable turn);

    /** Its place is free for others, unless it runs already. */
    void withdraw(Runnable turn);

    /** Returns where the operations on another shard wait. */
    default Turns of(String shard) {
        return this;
    }
}
