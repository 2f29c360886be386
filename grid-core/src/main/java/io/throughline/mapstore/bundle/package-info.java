/** What keeps Throughline's libraries apart from an application's, and checks the few that both share. */
@NullMarked
package io.throughline.mapstore.bundle;

import org.jspecify.annotations.NullMarked;
