/** A member's place in its Hazelcast cluster: why it cannot join, whether it has joined the right one, and when it must end. */
@NullMarked
package io.throughline.mapstore.cluster;

import org.jspecify.annotations.NullMarked;
