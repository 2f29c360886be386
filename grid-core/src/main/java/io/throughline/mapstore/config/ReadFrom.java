package io.throughline.mapstore.config;

/** Which of a shard's servers reads the rows that a miss needs. */
public enum ReadFrom {
    PRIMARY,
    /** The standbys in turn; the primary where none of them is ready. */
    STANDBY,
    /** Primary and standbys in turn. */
    ANY
}
