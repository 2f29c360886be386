/** A fixture for the tests of every module: the programs of earlier releases. */
@NullMarked
package io.throughline.localpostgres.earlier;

import org.jspecify.annotations.NullMarked;
