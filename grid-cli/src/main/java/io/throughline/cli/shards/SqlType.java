package io.throughline.cli.shards;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.util.Map;

/** A PostgreSQL type, in as much detail as an import needs to find the numbers and times in a value. A domain is its base type. */
public sealed interface SqlType {

    /** Whether a value can contain a number or a time, which countries spell differently. */
    default boolean isLocalized() {
        return true;
    }

    /** Returns what the column's kind tells of its type. */
    static SqlType of(Column column) {
        SqlType plain = new Plain(column.kind());
        return column.array() ? new ArrayOf(plain) : plain;
    }

    record Plain(Kind kind) implements SqlType {
        @Override
        public boolean isLocalized() {
            return switch (kind) {
                case SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, NUMERIC, DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> true;
                case BOOLEAN, TEXT, UUID, BYTEA, JSON, OTHER -> false;
            };
        }
    }

    /** Types that have no {@link Kind} of their own. */
    enum Special implements SqlType {
        /** A numeric with fewer than three decimal places, which PostgreSQL never writes as 1.234. */
        SHORT_NUMERIC,
        TIMETZ,
        INTERVAL
    }

    /**
     * @param sample the amount 1234567 as the server's {@code lc_monetary} spells it
     * @param scale the number of decimal places
     */
    record Money(String sample, int scale) implements SqlType {}

    record ArrayOf(SqlType element) implements SqlType {
        @Override
        public boolean isLocalized() {
            return element.isLocalized();
        }
    }

    /** @param multi whether it is a multirange */
    record RangeOf(SqlType bound, boolean multi) implements SqlType {
        @Override
        public boolean isLocalized() {
            return bound.isLocalized();
        }
    }

    /** @param fields by their names, in the type's order */
    record Composite(Map<String, SqlType> fields) implements SqlType {
        @Override
        public boolean isLocalized() {
            return fields.values().stream().anyMatch(SqlType::isLocalized);
        }
    }
}
