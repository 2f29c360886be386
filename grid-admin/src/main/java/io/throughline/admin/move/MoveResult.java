package io.throughline.admin.move;

import java.time.Duration;

/**
 * A finished move.
 *
 * @param rowsCopied by this run, without the rows that were copied again because they had changed
 * @param pause from asking for the source's lock until the receiver served the partitions, or zero if an earlier run had switched
 */
public record MoveResult(Move move, long rowsCopied, Duration pause, Duration took) {}
