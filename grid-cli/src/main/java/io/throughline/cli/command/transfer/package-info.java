/** The commands {@code import} and {@code export}. */
@NullMarked
package io.throughline.cli.command.transfer;

import org.jspecify.annotations.NullMarked;
