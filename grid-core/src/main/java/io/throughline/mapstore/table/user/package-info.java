/** The SQL on a table of the user's own. It begins at {@link UserTable}. */
@NullMarked
package io.throughline.mapstore.table.user;

import org.jspecify.annotations.NullMarked;
