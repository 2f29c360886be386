/** Puts a file's entries into a map, and resumes after an interruption. */
@NullMarked
package io.throughline.cli.transfer.importing;

import org.jspecify.annotations.NullMarked;
