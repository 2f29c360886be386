/** The commands that start, restart, stop and delete the grid of {@code ./grid up}, and show its logs. */
@NullMarked
package io.throughline.cli.command.up;

import org.jspecify.annotations.NullMarked;
