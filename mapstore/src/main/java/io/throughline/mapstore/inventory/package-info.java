/** The list of a grid's maps and other structures, as members send it to each other and to commands. */
@NullMarked
package io.throughline.mapstore.inventory;

import org.jspecify.annotations.NullMarked;
