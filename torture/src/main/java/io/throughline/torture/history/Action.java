package io.throughline.torture.history;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** What an operation asked for and, where its outcome is {@link AnswerKind#OK}, what it got. A null value is an absent entry. */
public sealed interface Action extends Serializable {

    /** The time to live of a write that has none. */
    long PERMANENT = 0;

    /** @param seen what was read; without meaning unless the outcome is OK */
    record Get(@Nullable String seen) implements Action {}

    record Put(String value, long ttlMillis) implements Action {

        /** The CHECK constraint of the user's table refuses a value that begins with this. */
        public static final String INVALID = "invalid-";

        public Put(String value) {
            this(value, PERMANENT);
        }

        public boolean violatesConstraint() {
            return value.startsWith(INVALID);
        }
    }

    record Remove() implements Action {}

    /** @param replaced whether it found what it expected; without meaning unless the outcome is OK */
    record ReplaceIfSame(@Nullable String expected, String value, boolean replaced, long ttlMillis) implements Action {

        public ReplaceIfSame(@Nullable String expected, String value, boolean replaced) {
            this(expected, value, replaced, PERMANENT);
        }

        public ReplaceIfSame answered(boolean same) {
            return new ReplaceIfSame(expected, value, same, ttlMillis);
        }
    }

    /**
     * An entry processor that adds one to a decimal number, where absent counts as 0.
     *
     * @param result what it returned, the number after it; without meaning unless the outcome is OK
     */
    record Increment(long result) implements Action {}

    /**
     * Reads a value and writes another, with no other write in between.
     *
     * @param seen the value that was replaced; without meaning unless the outcome is OK
     */
    record Swap(@Nullable String seen, String value) implements Action {}

    /** Leaves the value as it is and says nothing about it, as {@code evict} and {@code setTtl} do. */
    record Keep() implements Action {}

    /**
     * Counts the entries of a whole map. Its key is the common prefix of the map's keys.
     *
     * @param entries without meaning unless the outcome is OK
     */
    record Count(int entries) implements Action {}

    /** @param fence of the {@code FencedLock}, or 0 if another held it; without meaning unless the outcome is OK */
    record TryLock(long fence) implements Action {}

    /** Releases a {@code FencedLock}. */
    record Unlock() implements Action {}

    /** The call sees memory only, and has returned without saying that it did this to the key. */
    record Unreported(Action asked) implements Action {}
}
