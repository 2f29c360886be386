/** Protects plain maps from the evictions of resilient clients of earlier releases. */
@NullMarked
package io.throughline.mapstore.feature.earlier;

import org.jspecify.annotations.NullMarked;
