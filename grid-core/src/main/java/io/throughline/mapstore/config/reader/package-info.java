/** Reads and checks {@code throughline.yaml}. It begins at {@link GridConfigReader}. */
@NullMarked
package io.throughline.mapstore.config.reader;

import org.jspecify.annotations.NullMarked;
