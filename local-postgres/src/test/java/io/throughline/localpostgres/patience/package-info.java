/** A fixture for the tests of every module: how long a test waits before it gives up. */
@NullMarked
package io.throughline.localpostgres.patience;

import org.jspecify.annotations.NullMarked;
