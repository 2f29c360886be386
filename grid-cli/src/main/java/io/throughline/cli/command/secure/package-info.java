/** The command {@code secure}, and the place where {@code users} finds its grid. */
@NullMarked
package io.throughline.cli.command.secure;

import org.jspecify.annotations.NullMarked;
