/** A model of excused backups. docs/internals/model.md says what is modelled. */
@NullMarked
package io.throughline.torture.model.excuses;

import org.jspecify.annotations.NullMarked;
