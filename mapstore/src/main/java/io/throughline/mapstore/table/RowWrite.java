package io.throughline.mapstore.table;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.RowOperation.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A member's write to one row.
 *
 * @param value null to delete the row, or if only the expiry is written
 * @param attempt null for a plain write, which no row refuses
 */
public record RowWrite(
        RowAddress address,
        @Nullable ColumnValue value,
        @Nullable Attempt attempt,
        Expiry expiry) {

    /** Makes a delete, or a put without a time to live. */
    public RowWrite(RowAddress address, @Nullable ColumnValue value, @Nullable Attempt attempt) {
        this(address, value, attempt, Expiry.NONE);
    }

    public Table table() {
        return address.table();
    }

    public boolean deletes() {
        return value == null && expiry.change() != Expiry.Change.ALONE;
    }

    public Verb verb() {
        return deletes() ? Verb.REMOVE : Verb.PUT;
    }
}
