/** Reads and writes CSV, and converts cells to the types of a table's columns. */
@NullMarked
package io.throughline.cli.transfer.csv;

import org.jspecify.annotations.NullMarked;
