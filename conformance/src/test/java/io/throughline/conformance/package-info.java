/** Runs Hazelcast's client map tests, Guava's suite for a concurrent map, and random calls against a grid, and against stock members as the control. */
@NullMarked
package io.throughline.conformance;

import org.jspecify.annotations.NullMarked;
