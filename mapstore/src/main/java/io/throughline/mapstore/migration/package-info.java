/** Creates and migrates the grid's tables with the owner's role, and watches users' tables. It begins at {@link SchemaMigration}. */
@NullMarked
package io.throughline.mapstore.migration;

import org.jspecify.annotations.NullMarked;
