/** Publishes the direct writes of resilient clients to a map's listeners. The feature begins at {@link DirectEvents}. */
@NullMarked
package io.throughline.mapstore.feature.events;

import org.jspecify.annotations.NullMarked;
