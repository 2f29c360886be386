package io.throughline.mapstore.config;

/** The choices of {@code key-format}. Each has a {@code KeyType} in the package {@code row}, which says how its keys are stored. */
public enum KeyFormat {
    TEXT,
    LONG,
    INTEGER,
    UUID,
    ANY
}
