/** Reads and writes files that have one JSON document on each line. */
@NullMarked
package io.throughline.cli.transfer.ndjson;

import org.jspecify.annotations.NullMarked;
