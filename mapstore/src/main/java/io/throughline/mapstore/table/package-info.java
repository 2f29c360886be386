/** All SQL on a map's rows. {@link io.throughline.mapstore.table.Table} is the interface, and the {@code Entries} and {@code User} classes implement it. */
@NullMarked
package io.throughline.mapstore.table;

import org.jspecify.annotations.NullMarked;
