/** Corrections of how transactions query and commit. */
@NullMarked
package io.throughline.mapstore.hazelcast.correction.transaction;

import org.jspecify.annotations.NullMarked;
