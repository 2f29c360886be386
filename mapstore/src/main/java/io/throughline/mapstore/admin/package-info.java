/**
 * Prepares, inspects and queries the shards for Throughline's other modules: {@code init}, {@code doctor}, the console and the command
 * line. Applications must not use it, because it may change with any version.
 */
@NullMarked
package io.throughline.mapstore.admin;

import org.jspecify.annotations.NullMarked;
