/** Changes and checks the roles of a secure grid's users, on all shards together. */
@NullMarked
package io.throughline.admin.users;

import org.jspecify.annotations.NullMarked;
