/** Plans and makes the changes that servers need before they can be shards. It begins at {@link ServerPreparation}. */
@NullMarked
package io.throughline.admin.setup;

import org.jspecify.annotations.NullMarked;
