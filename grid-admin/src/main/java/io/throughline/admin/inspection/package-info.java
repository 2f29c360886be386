/** Examines the servers of a grid, and changes nothing. It begins at {@link ServerCheck}. */
@NullMarked
package io.throughline.admin.inspection;

import org.jspecify.annotations.NullMarked;
