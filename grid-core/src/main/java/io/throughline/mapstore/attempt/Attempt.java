package io.throughline.mapstore.attempt;

/**
 * One try to write through the cache.
 *
 * @param deadline milliseconds since 1970 on the shard's clock, above 0: a row refuses what comes with an earlier one than
 *     its {@code not_before}
 * @param id names the operation that this tries, which a row takes once, however often it is sent. It is random, except that the puts
 *     which a thread starts together on one key may count upwards from the first one's.
 */
public record Attempt(long deadline, long id) {

    /** A client starts at most this many puts of one key together, as a turn. A member stores no more of them with one commit. */
    public static final int MOST_OF_A_TURN = 256;

    /** The id of a put is even. */
    private static final long STEP = 2;

    /** @throws IllegalArgumentException if the deadline is not above 0 */
    public Attempt {
        if (deadline <= 0) {
            throw new IllegalArgumentException("the deadline is " + deadline + ", and deadlines are above 0");
        }
    }

    /** Returns the id for the next put of a turn. */
    public static long nextInTurn(long id) {
        return id + STEP;
    }

    /** Tells whether an id belongs to a later put of the same turn. Two random ids look like that once in 2^55 times. */
    public static boolean isLaterInTurn(long id, long earlierId) {
        long distance = id - earlierId;
        return distance > 0 && distance < STEP * MOST_OF_A_TURN && distance % STEP == 0;
    }
}
