/** Reads the changes that others make on a shard, and decides how long memory may be trusted (docs/guides/sql.md). */
@NullMarked
package io.throughline.mapstore.feed;

import org.jspecify.annotations.NullMarked;
