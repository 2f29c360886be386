/** Puts a member's stores and features together. No other package knows which features there are. */
@NullMarked
package io.throughline.mapstore.member;

import org.jspecify.annotations.NullMarked;
