/** Answers {@code size}, queries, iterators and {@code clear} from all rows of a map. The feature begins at {@link StoredCalls}. */
@NullMarked
package io.throughline.mapstore.feature.wholemap;

import org.jspecify.annotations.NullMarked;
