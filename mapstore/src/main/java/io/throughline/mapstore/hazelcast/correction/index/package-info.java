/** Corrections of indexes and predicates. */
@NullMarked
package io.throughline.mapstore.hazelcast.correction.index;

import org.jspecify.annotations.NullMarked;
