/** The users of a secure grid and their rights, as PostgreSQL's catalog has them. Members and commands read them in the same way. */
@NullMarked
package io.throughline.mapstore.grants;

import org.jspecify.annotations.NullMarked;
