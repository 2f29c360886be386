package io.throughline.mapstore.config;

/** The choices of {@code value-format}. Each has a {@code ValueType} in the package {@code row}, which says how its values are stored. */
public enum ValueFormat {
    TEXT,
    JSON,
    BINARY,
    ANY
}
