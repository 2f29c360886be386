@NullMarked
package io.throughline.torture.format;

import org.jspecify.annotations.NullMarked;
