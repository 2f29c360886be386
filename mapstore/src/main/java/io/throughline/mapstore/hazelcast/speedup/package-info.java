/**
 * Changes that only make Hazelcast faster. No correction may depend on one, because each can be switched off.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.speedup;

import org.jspecify.annotations.NullMarked;
