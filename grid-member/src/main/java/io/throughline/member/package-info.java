/** The command line of {@code grid-member}. Each command parses its options here and does its work in a subpackage. */
@NullMarked
package io.throughline.member;

import org.jspecify.annotations.NullMarked;
