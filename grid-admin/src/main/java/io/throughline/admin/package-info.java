/**
 * What the commands of an administrator do on the shards: {@code init}, {@code doctor}, {@code users} and {@code shards}. Applications must
 * not use it, because it may change with any version.
 */
@NullMarked
package io.throughline.admin;

import org.jspecify.annotations.NullMarked;
