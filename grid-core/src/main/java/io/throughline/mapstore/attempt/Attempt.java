package io.throughline.mapstore.attempt;

/**
 * One try to write through the cache.
 *
 * @param deadline milliseconds since 1970 on the shard's clock, above 0: a row refuses what comes with an earlier one than
 *     its {@code not_before}
 * @param id names the operation that this tries, which a row takes once, however often it is sent. It is random, except that a process
 *     may count its puts upwards from a random even number, in the order in which their turns begin.
 */
public record Attempt(long deadline, long id) {

    /** Two ids that are closer than this come from the same count. Random ones are so close once in 2^40 times. */
    private static final long CLOSE = 1 << 24;

    /** @throws IllegalArgumentException if the deadline is not above 0 */
    public Attempt {
        if (deadline <= 0) {
            throw new IllegalArgumentException("the deadline is " + deadline + ", and deadlines are above 0");
        }
    }

    /** Tells whether an id belongs to a put that the same process has begun after the other one. */
    public static boolean isCountedAfter(long id, long earlierId) {
        long distance = id - earlierId;
        return distance > 0 && distance < CLOSE && distance % 2 == 0;
    }
}
