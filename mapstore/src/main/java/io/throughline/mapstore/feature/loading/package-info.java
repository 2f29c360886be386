/** Brings whole maps into memory, for {@code loadAll} and {@code initial-load}. The feature begins at {@link Loading}. */
@NullMarked
package io.throughline.mapstore.feature.loading;

import org.jspecify.annotations.NullMarked;
