@NullMarked
package io.throughline.cli.movein;

import org.jspecify.annotations.NullMarked;
