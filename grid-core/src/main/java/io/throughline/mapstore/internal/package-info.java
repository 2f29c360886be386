/**
 * Values that Throughline's modules share. They depend on nothing but the configuration. Applications must not use them, because they
 * may change with any version.
 */
@NullMarked
package io.throughline.mapstore.internal;

import org.jspecify.annotations.NullMarked;
