/**
 * Lets the queued writes of a partition share one commit. {@code Run} explains how. Each key of a run has its own outcome:
 *
 * <ul>
 *   <li>If a value is invalid or a processor throws, that call fails, and the next one sees the value before it.
 *   <li>If a processor calls its own map, the calls before it commit and take their turns first, while the partition thread waits. The
 *       processor's class then stays out of runs.
 *   <li>If the row does not hold the value on which a processor has decided, the key's calls begin again, and may form a new run.
 *   <li>If PostgreSQL refuses the row, each call begins again, and stores its own value.
 *   <li>If the row stays locked, or the shard takes no writes, all writes are refused.
 *   <li>If the partition migrates after the commit, Hazelcast repeats the sets at the new owner. The other writes are unknown, and their
 *       key is evicted. A stored attempt is not repeated, because the row may not know its id.
 *   <li>If Hazelcast turns a stored call away for another reason, the call is unknown, and the key is evicted.
 * </ul>
 */
@NullMarked
package io.throughline.mapstore.feature.combining;

import org.jspecify.annotations.NullMarked;
