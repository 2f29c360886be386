/** Keeps the Compact schemas of the format {@code any} on the shards. The feature begins at {@link StoredObjects}. */
@NullMarked
package io.throughline.mapstore.feature.objects;

import org.jspecify.annotations.NullMarked;
