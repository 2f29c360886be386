/** A running member: its start, its health, and its orderly departure from the cluster. */
@NullMarked
package io.throughline.member.running;

import org.jspecify.annotations.NullMarked;
