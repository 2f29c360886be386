package io.throughline.member.console;

/**
 * Something that happened to the grid, as a member saw it.
 *
 * @param time in milliseconds since 1970
 * @param kind one word, which stays the same: {@code joined}, {@code left}, {@code fenced}, {@code refused}, {@code moved},
 *     {@code failover}, {@code shard-down}, {@code shard-up}, {@code shard-warning}, {@code shard-warning-ended}
 * @param subject whom it happened to: a member's address or a shard's name
 * @param text for people
 */
record Event(long time, String kind, String subject, String text) {

    /** Members see the same thing some moments apart. */
    private static final long SAME_WITHIN_MILLIS = 15_000;

    boolean isSameAs(Event other) {
        return kind.equals(other.kind)
                && subject.equals(other.subject)
                && Math.abs(time - other.time) < SAME_WITHIN_MILLIS;
    }
}
