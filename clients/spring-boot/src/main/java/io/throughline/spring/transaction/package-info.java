/** Follows Spring's transactions for the caches. It stands apart from them, because their package may be loaded twice. It is no API. */
@NullMarked
package io.throughline.spring.transaction;

import org.jspecify.annotations.NullMarked;
