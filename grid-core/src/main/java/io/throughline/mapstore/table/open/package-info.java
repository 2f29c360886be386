/** Gives each map its table. No other package knows which kinds of table there are. */
@NullMarked
package io.throughline.mapstore.table.open;

import org.jspecify.annotations.NullMarked;
