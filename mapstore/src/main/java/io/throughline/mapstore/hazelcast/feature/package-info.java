/**
 * Additions to Hazelcast's maps: refresh-ahead, loading whole maps, and counting gets.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.feature;

import org.jspecify.annotations.NullMarked;
