/** The entry point of {@code ./grid}. No subpackage may use this package. */
@NullMarked
package io.throughline.cli;

import org.jspecify.annotations.NullMarked;
