/** Runs public libraries on a drop-in grid, as clients and embedded, and on stock members as the control. */
@NullMarked
package io.throughline.libraries;

import org.jspecify.annotations.NullMarked;
