/** Turns the names of keys and the stamped texts into the objects of a map's formats, and reads them back from rows. */
@NullMarked
package io.throughline.bench.load.format;

import org.jspecify.annotations.NullMarked;
