/** Enables resharding, and adds, removes or takes back a shard. */
@NullMarked
package io.throughline.admin.shards;

import org.jspecify.annotations.NullMarked;
