@NullMarked
package io.throughline.cli.transfer.importing;

import org.jspecify.annotations.NullMarked;
