/** The options that commands share, and the interface through which another module adds a command. */
@NullMarked
package io.throughline.cli.options;

import org.jspecify.annotations.NullMarked;
