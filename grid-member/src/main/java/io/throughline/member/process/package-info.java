/** What a member's process reports to its caller: its version, its exit code, and why it did not start. */
@NullMarked
package io.throughline.member.process;

import org.jspecify.annotations.NullMarked;
