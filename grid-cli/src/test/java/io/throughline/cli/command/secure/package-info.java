@NullMarked
package io.throughline.cli.command.secure;

import org.jspecify.annotations.NullMarked;
