@NullMarked
package io.throughline.cli.command.status;

import org.jspecify.annotations.NullMarked;
