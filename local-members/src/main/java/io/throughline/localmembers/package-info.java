/**
 * Runs members as processes on this machine, for {@code ./grid up}, the benchmark, the torture test and other tests. It knows a member
 * only by its command line, its state file and its health port, so it can also run members of earlier releases.
 */
@NullMarked
package io.throughline.localmembers;

import org.jspecify.annotations.NullMarked;
