/** What a person sees: colour, progress, and the message and exit code of a command that failed. */
@NullMarked
package io.throughline.cli.terminal;

import org.jspecify.annotations.NullMarked;
