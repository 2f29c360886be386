package io.throughline.mapstore.config;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A user's table as PostgreSQL's catalog and throughline.yaml describe it together.
 *
 * @param name the table with its schema, as it stands in SQL
 * @param view whether it is a view or a materialized view, which is only read
 * @param key the key column, or the first of several
 * @param longestKey the most characters that the key column takes, or 0 if it has no such limit
 * @param keyFromSequence whether a key column takes its values from a sequence
 * @param columns those that values have, in the table's order
 * @param ownGuardsOnly whether the role that has looked the table up is a user, which reaches the guards of keys through a view
 * @param keyParts the key's columns, in the order of their index
 */
public record TableShape(
        String name,
        boolean view,
        Column key,
        int longestKey,
        boolean keyFromSequence,
        List<Column> columns,
        boolean ownGuardsOnly,
        List<KeyPart> keyParts) {

    /** The types that Throughline tells apart. A domain has the kind of its base type, and an array has that of its elements. */
    public enum Kind {
        BOOLEAN,
        SMALLINT,
        INTEGER,
        BIGINT,
        REAL,
        DOUBLE,
        NUMERIC,
        TEXT,
        UUID,
        BYTEA,
        JSON,
        DATE,
        TIME,
        TIMESTAMP,
        TIMESTAMPTZ,
        /** Every other type, such as an enum or an interval. Its values travel as PostgreSQL's text for them. */
        OTHER;

        public boolean isWhole() {
            return this == SMALLINT || this == INTEGER || this == BIGINT;
        }

        public boolean canBeKeyPart() {
            return keyFormat().isPresent()
                    || this == BOOLEAN
                    || this == DATE
                    || this == TIMESTAMP
                    || this == TIMESTAMPTZ;
        }

        /** Returns the format of the keys that a column of this kind has, unless they are spelt as strings. */
        public Optional<KeyFormat> keyFormat() {
            return Optional.ofNullable(
                    switch (this) {
                        case SMALLINT, INTEGER -> KeyFormat.INTEGER;
                        case BIGINT -> KeyFormat.LONG;
                        case TEXT -> KeyFormat.TEXT;
                        case UUID -> KeyFormat.UUID;
                        default -> null;
                    });
        }
    }

    /**
     * @param field the column's name in values
     * @param writable whether a put writes the column. The key column is written from the key instead.
     * @param leftToSequence whether a put may only repeat the value that the row has
     * @param type tells apart the types of the kind {@link Kind#OTHER}
     */
    public record Column(
            String name,
            String field,
            Kind kind,
            boolean array,
            boolean notNull,
            boolean writable,
            boolean leftToSequence,
            BaseType type) {

        /** Makes a column that no catalog has described, such as one of a file. */
        public Column(String name, String field, Kind kind, boolean array, boolean notNull, boolean writable) {
            this(name, field, kind, array, notNull, writable, false, new BaseType("pg_catalog", "text", false));
        }

        public String quotedName() {
            return quoted(name);
        }
    }

    /**
     * The type under a column's domains, or that of its elements, by its name in {@code pg_type}.
     *
     * @param ownOperators whether its comparisons are in its own schema, as those of an extension's type are
     */
    public record BaseType(String schema, String name, boolean isEnum, boolean ownOperators) {

        /** Makes a type that PostgreSQL's own operators compare. */
        public BaseType(String schema, String name, boolean isEnum) {
            this(schema, name, isEnum, false);
        }

        /** Tells whether this is char(n), which fills its values up with spaces. */
        public boolean isPadded() {
            return schema.equals("pg_catalog") && name.equals("bpchar");
        }

        public String quotedName() {
            return quoted(schema) + "." + quoted(name);
        }
    }

    /**
     * @param limit the most characters of a text, or 0 if it has no limit; for a timestamp, its digits after the second
     * @param generated whether PostgreSQL computes the column from the row's other columns
     */
    public record KeyPart(Column column, int limit, boolean generated) {}

    public TableShape {
        columns = List.copyOf(columns);
        keyParts = List.copyOf(keyParts);
    }

    public boolean hasCompositeKey() {
        return keyParts.size() > 1;
    }

    /** Tells whether the map's keys are strings that spell the values of several columns, or of one such as a date. */
    public boolean hasSpeltKey() {
        return hasCompositeKey() || key.kind().keyFormat().isEmpty();
    }

    public List<Column> keyColumns() {
        return keyParts.stream().map(KeyPart::column).toList();
    }

    public static String quoted(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }
}
