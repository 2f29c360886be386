package io.throughline.client.direct;

/**
 * How many milliseconds the clocks that may have stamped a row's operations are behind and ahead of its present shard's clock.
 *
 * <p>After a move, the slower clock decides whether an operation may be forgotten, and the faster one whether a write came later. While
 * they are apart, a fallback on a busy key is more likely to have an unknown outcome.
 */
record ClockSpread(long behind, long ahead) {

    static final ClockSpread NONE = new ClockSpread(0, 0);

    /**
     * Includes the clock of a shard from which the row may have come. Its stamps mislead nobody once the move is longer ago than the
     * clocks are apart.
     *
     * @param sinceMove from the move until the operation's first copy was sent; negative if the copy came first
     */
    ClockSpread with(long offset, long sinceMove) {
        return sinceMove > Math.abs(offset)
                ? this
                : new ClockSpread(Math.max(behind, -offset), Math.max(ahead, offset));
    }
}
