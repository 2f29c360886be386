package io.throughline.mapstore.table;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.DamagedValueException;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import org.jspecify.annotations.Nullable;

/** The row that an operation reads or writes. Two operations with equal addresses cannot share a statement. */
public record RowAddress(Table table, Key key, int partition, String shard) {

    /**
     * Checks an application's key.
     *
     * @param verb what the error calls the operation
     * @throws RefusedException if no row of the table can have this key, or the operation writes to a table that is only read
     */
    public static RowAddress of(Verb verb, Table table, Object key, int partition, String shard) {
        if (verb != Verb.LOAD && table.isReadOnly()) {
            throw new RowOperation(verb, table.map(), table.keyType().print(key), partition, shard)
                    .refused(
                            ErrorCode.DATABASE_REFUSED,
                            "the map is read-only, because " + table.name()
                                    + " is a view or the map has read-only: true",
                            "Write to the table with SQL.",
                            null);
        }
        try {
            return new RowAddress(table, table.keyType().check(key), partition, shard);
        } catch (InvalidRowException e) {
            RowOperation operation =
                    new RowOperation(verb, table.map(), table.keyType().print(key), partition, shard);
            if (e.code() == ErrorCode.KEY_INVALID && table.config().hasUserTable()) {
                // An iterator or an export may have taken the key from the table.
                throw operation.refused(
                        e.code(),
                        e.fault(),
                        "Correct the key. If a row of " + table.name() + " has it, change or delete that row with SQL.",
                        null);
            }
            throw operation.invalid(e);
        }
    }

    /** Describes an operation on this row for its errors. */
    public RowOperation operation(Verb verb) {
        return new RowOperation(verb, table.map(), key.text(), partition, shard);
    }

    /** @throws RefusedException if the value cannot be put into this row */
    public ColumnValue check(Object value) {
        try {
            return table.check(key, value);
        } catch (InvalidRowException e) {
            throw operation(Verb.PUT).invalid(e);
        }
    }

    /** As {@link #check}, for a value that is only compared with the row's. */
    public ColumnValue checkExpected(Object value) {
        try {
            return table.valueType()
                    .check(table.inAttempt(value), table.config().maxValueBytes());
        } catch (InvalidRowException e) {
            throw operation(Verb.PUT).invalid(e);
        }
    }

    /**
     * Converts what was read from this row's value column.
     *
     * @throws RefusedException if the row is damaged, or the map's format cannot hold it
     */
    public Object value(Object column) {
        try {
            return table.value(column);
        } catch (InvalidRowException unfit) {
            throw operation(Verb.LOAD)
                    .refused(
                            unfit.code(),
                            unfit.fault(),
                            "Correct the row, omit the column, or use value-format: json. If the column has a new type, restart the members.",
                            null);
        } catch (DamagedValueException damaged) {
            throw operation(Verb.LOAD)
                    .refused(
                            ErrorCode.ROW_DAMAGED,
                            String.valueOf(damaged.getMessage()),
                            "Restore the row from a backup, or replace it with set or delete, which do not read it.",
                            null);
        }
    }

    /** Returns the answer to a write with a time to live or a max-idle time, where rows cannot expire. */
    public RefusedException lifetimeRefused() {
        return operation(Verb.PUT)
                .refused(
                        ErrorCode.EXPIRY_UNSUPPORTED,
                        "the entry has a time to live or a max-idle time, but the rows of this map cannot expire",
                        table.config().wayToExpiry(),
                        null);
    }

    /** A row stays the same when its partition moves to another shard. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RowAddress that
                && partition == that.partition
                && key.equals(that.key)
                && table.equals(that.table);
    }

    @Override
    public int hashCode() {
        return 31 * table.hashCode() + key.hashCode();
    }
}
