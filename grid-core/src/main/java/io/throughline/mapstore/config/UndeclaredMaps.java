package io.throughline.mapstore.config;

/** What becomes of a map that neither throughline.yaml nor hazelcast.yaml names: a misspelt one, most often. */
public enum UndeclaredMaps {
    /** Whatever would read or write an entry of it is refused. */
    REFUSE,
    /** Hazelcast keeps it in memory, and nowhere else. */
    MEMORY,
    /** It is written through, with keys and values of the format {@code any}. */
    STORE
}
