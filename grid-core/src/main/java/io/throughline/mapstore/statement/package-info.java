/** Every statement that is sent for a row. */
@NullMarked
package io.throughline.mapstore.statement;

import org.jspecify.annotations.NullMarked;
