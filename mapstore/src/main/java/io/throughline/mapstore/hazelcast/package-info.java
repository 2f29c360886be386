/**
 * What every map needs of Hazelcast's internals. {@link io.throughline.mapstore.config.Patch} lists the changes that Throughline makes to
 * Hazelcast 5.7.0, and the subpackages {@code correction} and {@code speedup} implement those that belong to no feature.
 * The classes of this package install them, starting at {@link io.throughline.mapstore.hazelcast.Patches}.
 *
 * <p>Before supporting another version of Hazelcast, check what each class says about Hazelcast against that version's source.
 */
@NullMarked
package io.throughline.mapstore.hazelcast;

import org.jspecify.annotations.NullMarked;
