package io.throughline.mapstore.config;

/** What becomes of a map that throughline.yaml neither declares nor excludes: a misspelt one, most often. */
public enum UndeclaredMaps {
    /** Whatever would read or write an entry of it is refused. */
    REFUSE,
    /** Hazelcast keeps it in memory, and nowhere else. */
    MEMORY,
    /** It is written through, with keys and values of the format {@code any}. */
    STORE
}
