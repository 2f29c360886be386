/** Corrections of how members join, split, merge and repeat calls. */
@NullMarked
package io.throughline.mapstore.hazelcast.correction.cluster;

import org.jspecify.annotations.NullMarked;
