package io.throughline.mapstore.config;

/** Which of a map's rows are brought into memory when the grid starts. */
public enum InitialLoad {
    NONE,
    /** What was written last, as much as memory has room for. */
    RECENT,
    /** In the order in which they are stored, until memory is full. */
    ALL
}
