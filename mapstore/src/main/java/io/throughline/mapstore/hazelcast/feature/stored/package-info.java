/** Answers the calls on a whole map from its rows, as {@code whole-map-calls: stored} asks for (docs/guides/whole-maps.md). */
@NullMarked
package io.throughline.mapstore.hazelcast.feature.stored;

import org.jspecify.annotations.NullMarked;
