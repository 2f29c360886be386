package io.throughline.torture.history;

/** By what a client uses the grid. */
public enum ClientKind {
    /** The stock Hazelcast client. */
    PLAIN,
    /** The resilient map for Java. */
    RESILIENT,
    /** A member within the application's own JVM. */
    EMBEDDED,
    /** The resilient map in Python. */
    PYTHON,
    /** The stock client with a partitioning strategy, which sends some keys to other partitions than their own. */
    STRATEGY,
    /** A program that writes rows with plain SQL, and never reads. */
    SQL;

    public boolean isResilientMap() {
        return this == RESILIENT || this == PYTHON;
    }
}
