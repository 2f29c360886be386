/** Lets the queued writes of a partition share one commit. {@code Run} explains how. */
@NullMarked
package io.throughline.mapstore.feature.combining;

import org.jspecify.annotations.NullMarked;
