/** Gives a command a running grid's configuration, and connects the command to that grid. */
@NullMarked
package io.throughline.cli.running;

import org.jspecify.annotations.NullMarked;
