/** Keeps calls from filling a member's heap. The feature begins at {@link HeapGuard}. */
@NullMarked
package io.throughline.mapstore.feature.heap;

import org.jspecify.annotations.NullMarked;
