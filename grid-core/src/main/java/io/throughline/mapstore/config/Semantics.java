package io.throughline.mapstore.config;

/** What a map means to the programs that use it (docs/guides/drop-in.md). */
public enum Semantics {
    /** The map behaves like one without a store, so an entry that is evicted, expired or destroyed is gone. */
    PLAIN,
    /** The map is a cache in front of its table, so eviction only drops the copy in memory. */
    CACHE
}
