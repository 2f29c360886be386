/**
 * Corrections of Hazelcast's faults. A member that lacks one can lose a write, answer wrongly or stall, so none can be switched off.
 */
@NullMarked
package io.throughline.mapstore.hazelcast.correction;

import org.jspecify.annotations.NullMarked;
