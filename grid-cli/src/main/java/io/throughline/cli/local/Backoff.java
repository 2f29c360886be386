package io.throughline.cli.local;

import java.time.Duration;

/**
 * How long to wait before a member that ended is started again: a few seconds at first, then longer and longer, and from
 * the beginning once it has run for a minute.
 *
 * @param failures in a row
 */
record Backoff(int failures) {

    static final Backoff NONE = new Backoff(0);

    /** The other members need the processors first, to take over its partitions and answer the calls that have waited. */
    private static final Duration SHORTEST = Duration.ofSeconds(4);

    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration SOUND = Duration.ofMinutes(1);
    private static final int QUICK_STARTS = 4;
    private static final int MOST_DOUBLINGS = 10;

    Duration pause() {
        int doublings = Math.max(0, failures - QUICK_STARTS);
        Duration pause = SHORTEST.multipliedBy(1L << Math.min(doublings, MOST_DOUBLINGS));
        return pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
    }

    Backoff afterEnd(Duration ranFor) {
        return new Backoff(ranFor.compareTo(SOUND) >= 0 ? 1 : failures + 1);
    }
}
