/**
 * What clients and members both need of Hazelcast and cannot get from its public API. These classes call Hazelcast's internals, but do not
 * change how it works.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.access;

import org.jspecify.annotations.NullMarked;
