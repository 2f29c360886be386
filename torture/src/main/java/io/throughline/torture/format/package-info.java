/** The history knows keys and values as texts. This package turns them into the objects of the map's formats, and rows back into texts. */
@NullMarked
package io.throughline.torture.format;

import org.jspecify.annotations.NullMarked;
