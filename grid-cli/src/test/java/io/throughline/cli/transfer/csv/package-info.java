@NullMarked
package io.throughline.cli.transfer.csv;

import org.jspecify.annotations.NullMarked;
