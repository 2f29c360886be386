package io.throughline.mapstore.table;

import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.ExpectedRow;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.row.ValueType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A client's own write to one row, which it sends straight to the shard.
 *
 * @param value null for a {@link Kind#REMOVE}, and only then
 * @param expected the value that a {@link Kind#REPLACE} replaces; null for the other kinds
 * @param id the number by which the row takes the write only once ({@code Attempt}). It is odd if the write has a condition.
 * @param ttlMillis the entry's time to live, or 0 if it is permanent
 */
public record DirectWrite(
        Kind kind,
        RowAddress address,
        @Nullable ColumnValue value,
        @Nullable ColumnValue expected,
        long id,
        long ttlMillis) {

    /** Makes a write without a time to live. */
    public DirectWrite(
            Kind kind, RowAddress address, @Nullable ColumnValue value, @Nullable ColumnValue expected, long id) {
        this(kind, address, value, expected, id, 0);
    }

    /** The condition under which the row takes the write. */
    public enum Kind {
        PUT,
        REMOVE,
        PUT_IF_ABSENT,
        REPLACE,
        /** A Spring cache's put, unless the row was written or the map cleared after a {@link ReadTime}. */
        FILL;

        public boolean conditional() {
            return this != PUT && this != REMOVE;
        }

        public boolean sharesCommits() {
            return this != PUT_IF_ABSENT && this != REPLACE;
        }

        public Verb verb() {
            return this == REMOVE ? Verb.REMOVE : Verb.PUT;
        }
    }

    public Table table() {
        return address.table();
    }

    /** Returns the size of the value. */
    public int bytes() {
        return value == null ? 0 : value.bytes();
    }

    /** Returns this write under another id. Nothing of it may have been sent. */
    public DirectWrite withId(long other) {
        return new DirectWrite(kind, address, value, expected, other, ttlMillis);
    }

    /** Returns this write for a row that has moved. */
    public DirectWrite on(String shard) {
        return new DirectWrite(
                kind,
                new RowAddress(table(), address.key(), address.partition(), shard),
                value,
                expected,
                id,
                ttlMillis);
    }

    /**
     * The shard compares a user's row with the expected value as text. If they differ only in their spelling, this returns the replace that
     * expects the row's own text. Otherwise it returns null.
     */
    public @Nullable DirectWrite respelledAs(@Nullable Object row) {
        if (expected == null || table().typedColumns().isEmpty() || !(row instanceof String text)) {
            return null;
        }
        ValueType json = table().valueType();
        return new ExpectedRow(table().typedColumns(), json.fromColumn(expected.column()))
                        .matches(json.fromColumn(text))
                ? new DirectWrite(
                        kind,
                        address,
                        value,
                        new ColumnValue(text, text.getBytes(StandardCharsets.UTF_8).length),
                        id,
                        ttlMillis)
                : null;
    }

    /** Describes this write for its errors. */
    public RowOperation operation() {
        return address.operation(kind.verb());
    }
}
