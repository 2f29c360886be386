/** Writes a map's rows from the shards to a file, and resumes after an interruption. */
@NullMarked
package io.throughline.cli.transfer.exporting;

import org.jspecify.annotations.NullMarked;
