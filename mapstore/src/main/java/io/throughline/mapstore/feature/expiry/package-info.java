/** Lets an entry's time to live end its row ({@code entry-ttl: row}). The feature begins at {@link RowExpiry}. */
@NullMarked
package io.throughline.mapstore.feature.expiry;

import org.jspecify.annotations.NullMarked;
