/** The command {@code shards}, which adds, drains and removes shards. */
@NullMarked
package io.throughline.cli.command.shards;

import org.jspecify.annotations.NullMarked;
