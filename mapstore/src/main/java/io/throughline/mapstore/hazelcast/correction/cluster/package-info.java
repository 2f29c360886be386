/** Corrections of how members join, split, merge, repeat calls and treat the connections of clients. */
@NullMarked
package io.throughline.mapstore.hazelcast.correction.cluster;

import org.jspecify.annotations.NullMarked;
