/** The commands for one entry: {@code put}, {@code get}, {@code remove} and {@code where}. */
@NullMarked
package io.throughline.cli.command.entries;

import org.jspecify.annotations.NullMarked;
