/** Lists a member's maps and other structures, and logs those whose data is in memory only. */
@NullMarked
package io.throughline.mapstore.feature.inventory;

import org.jspecify.annotations.NullMarked;
