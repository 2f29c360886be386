/** Moves partitions between shards, and makes all other changes of the routes (docs/internals/moves.md). */
@NullMarked
package io.throughline.admin.move;

import org.jspecify.annotations.NullMarked;
