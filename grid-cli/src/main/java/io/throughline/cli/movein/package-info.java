/** {@code import --from-hazelcast}: copies the maps of a stock cluster into the grid, and compares both sides. It begins at {@link MoveIn}. */
@NullMarked
package io.throughline.cli.movein;

import org.jspecify.annotations.NullMarked;
