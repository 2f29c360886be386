/**
 * Hazelcast's locks, counters and references as a library on one stored map, for members and clients alike. {@code Register} explains why
 * each call takes effect once. The Python client has the same protocol.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.locks;

import org.jspecify.annotations.NullMarked;
