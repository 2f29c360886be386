/**
 * Keeps calls from filling a member's heap. Start reading at {@code HeapGuard}.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.feature.heap;

import org.jspecify.annotations.NullMarked;
