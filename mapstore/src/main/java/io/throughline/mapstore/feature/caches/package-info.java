/** Warns of the caches of Spring, Hibernate and MyBatis that a drop-in grid would keep for ever. */
@NullMarked
package io.throughline.mapstore.feature.caches;

import org.jspecify.annotations.NullMarked;
