/**
 * What a member needs of Hazelcast and cannot get from its public API. These classes call Hazelcast's internals or register services with
 * it, but do not change how it works. Their signatures show no internal types to other packages.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.node;

import org.jspecify.annotations.NullMarked;
