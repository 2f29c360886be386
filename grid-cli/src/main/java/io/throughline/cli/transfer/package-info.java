/** What imports, exports and their file formats share: lines, entries, compression and checkpoints. */
@NullMarked
package io.throughline.cli.transfer;

import org.jspecify.annotations.NullMarked;
