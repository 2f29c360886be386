/**
 * All SQL on a map's rows. This package has the interface {@link Table}, and what its implementations in {@code entries} and {@code user}
 * share.
 */
@NullMarked
package io.throughline.mapstore.table;

import org.jspecify.annotations.NullMarked;
