package io.throughline.mapstore.config;

/** What ends when the time to live that a call gave an entry is over. */
public enum EntryTtl {
    /** The row ends, so the key is absent from then on. */
    ROW,
    /** Only the copy in memory ends, and the next read loads the row again. */
    MEMORY
}
