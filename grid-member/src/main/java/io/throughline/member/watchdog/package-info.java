/** Ends a member's process from outside when it is frozen and the other members have expelled it. */
@NullMarked
package io.throughline.member.watchdog;

import org.jspecify.annotations.NullMarked;
