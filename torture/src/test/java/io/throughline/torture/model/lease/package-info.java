/** A model of the lease that keeps an entry in memory beyond its time to live. docs/internals/model.md says what is modelled. */
@NullMarked
package io.throughline.torture.model.lease;

import org.jspecify.annotations.NullMarked;
