package io.throughline.mapstore.config;

/** What the calls on a whole map see, such as {@code size}, queries, iterators and {@code clear}. */
public enum WholeMapCalls {
    /** They see all rows. */
    STORED,
    /** They see only the entries that are in memory, as in every Hazelcast map with a map store. */
    MEMORY,
    /** They fail. */
    REFUSE,
    /**
     * The file does not say. Calls that only read see all rows. The others fail, because up to release 0.6.0 they left the rows that were
     * not in memory, and an upgrade must not make them delete those.
     */
    UNSTATED
}
