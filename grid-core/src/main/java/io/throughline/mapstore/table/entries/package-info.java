/** The SQL on {@code entries}, which is the table that Throughline creates for a map. It begins at {@link EntriesTable}. */
@NullMarked
package io.throughline.mapstore.table.entries;

import org.jspecify.annotations.NullMarked;
