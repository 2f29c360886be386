/** The types of keys and values: what they must be to become a row, and how they are bound, read, printed and parsed. */
@NullMarked
package io.throughline.mapstore.row;

import org.jspecify.annotations.NullMarked;
