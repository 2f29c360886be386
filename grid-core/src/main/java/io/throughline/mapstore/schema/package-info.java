/**
 * Checks what must stand on the shards before a member or a client may use them: the grid's identity, the shard map and a table for each
 * map. It begins at {@link SchemaCheck}.
 */
@NullMarked
package io.throughline.mapstore.schema;

import org.jspecify.annotations.NullMarked;
