/** Where a command learns which members and servers a grid has: the folder of {@code ./grid up}, or that of {@code grid-member init}. */
@NullMarked
package io.throughline.cli.source;

import org.jspecify.annotations.NullMarked;
