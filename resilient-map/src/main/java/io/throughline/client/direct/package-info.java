/**
 * A client's own way to the shards, beside the cache. Each row guards itself with deadlines and
 * the ids of the operations that it has taken (docs/internals/write-path.md).
 */
@NullMarked
package io.throughline.client.direct;

import org.jspecify.annotations.NullMarked;
