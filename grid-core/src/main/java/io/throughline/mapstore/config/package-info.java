/**
 * What an operator decides: {@code throughline.yaml} as one immutable tree. The package {@code reader} checks everything, so whoever holds
 * a {@link GridConfig} may rely on it.
 */
@NullMarked
package io.throughline.mapstore.config;

import org.jspecify.annotations.NullMarked;
