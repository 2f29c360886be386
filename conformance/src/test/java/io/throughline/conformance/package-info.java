/** Runs Hazelcast's own client map tests and Guava's suite for a concurrent map against a grid, and against stock members as the control. */
@NullMarked
package io.throughline.conformance;

import org.jspecify.annotations.NullMarked;
