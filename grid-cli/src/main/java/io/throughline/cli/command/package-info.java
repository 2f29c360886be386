/** The root of all commands, and the commands that need no grid. Each subpackage has one group of commands. */
@NullMarked
package io.throughline.cli.command;

import org.jspecify.annotations.NullMarked;
