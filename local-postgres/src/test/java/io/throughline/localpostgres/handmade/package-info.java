/** A fixture for the tests of every module: PostgreSQL servers that are set up as an operator would, without Throughline. */
@NullMarked
package io.throughline.localpostgres.handmade;

import org.jspecify.annotations.NullMarked;
