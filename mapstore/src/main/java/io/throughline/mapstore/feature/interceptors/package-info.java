/** Tells resilient clients, through the shards, which maps have interceptors. */
@NullMarked
package io.throughline.mapstore.feature.interceptors;

import org.jspecify.annotations.NullMarked;
