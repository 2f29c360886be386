/** Describes what hangs on the maps' tables of a shard, and finds the differences between shards with the SQL that removes them. */
@NullMarked
package io.throughline.admin.drift;

import org.jspecify.annotations.NullMarked;
