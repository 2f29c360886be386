/** The JSON mapper that members and commands share. */
@NullMarked
package io.throughline.mapstore.json;

import org.jspecify.annotations.NullMarked;
