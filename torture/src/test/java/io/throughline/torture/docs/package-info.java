/** Tests that follow pages of the manual, with the commands and programs that those pages show. */
@NullMarked
package io.throughline.torture.docs;

import org.jspecify.annotations.NullMarked;
