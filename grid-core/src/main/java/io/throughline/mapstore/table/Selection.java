package io.throughline.mapstore.table;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which entries a scan reads, and how much of each.
 *
 * @param withValues false if only the keys are needed
 * @param partitions null for all partitions. A table that does not store partitions reads all rows.
 * @param filter the documents that are wanted, if the values are JSON. A scan may also read others.
 * @param indexes those of the shard that is read
 */
public record Selection(
        boolean withValues, @Nullable Set<Integer> partitions, JsonFilter filter, JsonIndexes indexes) {}
