/** The schemas of Compact objects, without which rows of the format {@code any} could not be read. */
@NullMarked
package io.throughline.mapstore.compact;

import org.jspecify.annotations.NullMarked;
