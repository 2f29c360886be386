package io.throughline.cli.transfer.exporting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some entries of one range, ready for the file.
 *
 * @param lastKey null if it has none
 * @param last whether the range ends with it
 * @param successors the ranges that have its remaining keys, if a move has spread them over several shards
 */
record Block(int range, String text, int entries, @Nullable String lastKey, boolean last, List<KeyRange> successors) {}
