/** The checks of the {@code doctor} command, which examine a grid's files, servers and members without changing them. */
@NullMarked
package io.throughline.member.doctor;

import org.jspecify.annotations.NullMarked;
