/**
 * What a running member tells {@code status}, {@code doctor} and the console. Its tasks travel by their class names, which must not change.
 */
@NullMarked
package io.throughline.mapstore.admin;

import org.jspecify.annotations.NullMarked;
