/** The commands that report on a grid: {@code status}, {@code top}, {@code doctor} and {@code audit}. */
@NullMarked
package io.throughline.cli.command.status;

import org.jspecify.annotations.NullMarked;
