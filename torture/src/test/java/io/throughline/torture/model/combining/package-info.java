/** A model of the queued writes that share one commit. docs/internals/model.md says what is modelled. */
@NullMarked
package io.throughline.torture.model.combining;

import org.jspecify.annotations.NullMarked;
