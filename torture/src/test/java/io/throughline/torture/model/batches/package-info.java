/** A model of the direct writes that share one commit. docs/internals/model.md says what is modelled. */
@NullMarked
package io.throughline.torture.model.batches;

import org.jspecify.annotations.NullMarked;
