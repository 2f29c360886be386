/** Loads entries again before they expire ({@code refresh-ahead}). The feature begins at {@link Refreshing}. */
@NullMarked
package io.throughline.mapstore.feature.refresh;

import org.jspecify.annotations.NullMarked;
