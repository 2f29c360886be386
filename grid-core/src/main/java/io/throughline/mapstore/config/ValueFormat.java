package io.throughline.mapstore.config;

/** The choices of {@code value-format}. Each has a {@code ValueType} in the package {@code row}, which says how its values are stored. */
public enum ValueFormat {
    TEXT,
    JSON,
    BINARY,
    ANY;

    /** Returns the PostgreSQL type of the column {@code value}, or the base type of its domain. Programs of release 0.1.0 may call it. */
    public String columnType() {
        return switch (this) {
            case TEXT -> "text";
            case JSON -> "json";
            case BINARY, ANY -> "bytea";
        };
    }
}
