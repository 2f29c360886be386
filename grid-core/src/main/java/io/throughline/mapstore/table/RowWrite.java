package io.throughline.mapstore.table;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.RowOperation.Verb;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's write to one row.
 *
 * @param value null to delete the row, or if only the expiry is written
 * @param attempt null for a plain write, which no row refuses
 * @param expected the {@link Fingerprint} without which the row is left alone. An attempt has none.
 * @param overwritten the earlier attempts whose values this attempt skips, the newest first
 */
public record RowWrite(
        RowAddress address,
        @Nullable ColumnValue value,
        @Nullable Attempt attempt,
        Expiry expiry,
        long expected,
        List<Attempt> overwritten) {

    /** Makes a write that stands only for itself. */
    public RowWrite(
            RowAddress address, @Nullable ColumnValue value, @Nullable Attempt attempt, Expiry expiry, long expected) {
        this(address, value, attempt, expiry, expected, List.of());
    }

    /** Makes a write that does not depend on what its row holds. */
    public RowWrite(RowAddress address, @Nullable ColumnValue value, @Nullable Attempt attempt, Expiry expiry) {
        this(address, value, attempt, expiry, Fingerprint.ANY);
    }

    /** Makes a delete, or a put without a time to live. */
    public RowWrite(RowAddress address, @Nullable ColumnValue value, @Nullable Attempt attempt) {
        this(address, value, attempt, Expiry.NONE);
    }

    public Table table() {
        return address.table();
    }

    public boolean isConditional() {
        return expected != Fingerprint.ANY;
    }

    /** Such a write cannot overwrite an entry that has expired. */
    public boolean expectsEntry() {
        return isConditional() && expected != Fingerprint.ABSENT;
    }

    public boolean deletes() {
        return value == null && expiry.change() != Expiry.Change.ALONE;
    }

    /** Tells whether its batch notes that the row had no entry. Such a write takes effect all the same. */
    public boolean looksForEntry() {
        return deletes() && !isConditional() && !table().has(Table.Trait.COMPUTED_ROWS);
    }

    public Verb verb() {
        return deletes() ? Verb.REMOVE : Verb.PUT;
    }
}
