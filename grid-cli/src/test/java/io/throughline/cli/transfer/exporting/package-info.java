@NullMarked
package io.throughline.cli.transfer.exporting;

import org.jspecify.annotations.NullMarked;
