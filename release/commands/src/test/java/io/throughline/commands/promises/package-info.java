/** Checks that CI runs the tests that promises.md names. It reads sources and poms, so no other module's tests need to be compiled. */
@NullMarked
package io.throughline.commands.promises;

import org.jspecify.annotations.NullMarked;
