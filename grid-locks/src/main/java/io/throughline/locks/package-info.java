/** Gives every Hazelcast client on the class path working locks and counters. Applications use only Hazelcast's interfaces. */
@NullMarked
package io.throughline.locks;

import org.jspecify.annotations.NullMarked;
