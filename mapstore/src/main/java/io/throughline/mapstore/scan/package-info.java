/** Reads all rows of a map from its shards, on connections and threads that gets and puts don't use. */
@NullMarked
package io.throughline.mapstore.scan;

import org.jspecify.annotations.NullMarked;
