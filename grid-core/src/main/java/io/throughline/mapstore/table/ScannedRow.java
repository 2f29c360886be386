package io.throughline.mapstore.table;

import io.throughline.mapstore.row.Key;
import org.jspecify.annotations.Nullable;

/**
 * An entry that a scan has found.
 *
 * @param partition {@link #NO_PARTITION} if the table does not store it
 * @param bytes the size of its value
 * @param column the value's column, or null if the scan reads only keys
 */
public record ScannedRow(
        Key key, int partition, int bytes, @Nullable Object column) {

    public static final int NO_PARTITION = -1;
}
