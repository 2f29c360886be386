package io.throughline.torture.check;

import org.jspecify.annotations.Nullable;

/**
 * What a copy of a key's row holds after all clients have ended and everything has healed.
 *
 * @param copy where it lies, such as {@code shard-1 primary}
 * @param value null where there is no row, or a tombstone
 * @param end the row's {@code expires_at} in ns since the run began, or {@link #NO_END}
 */
public record StoredValue(String copy, @Nullable String value, long end) {

    public static final long NO_END = Step.NEVER_OVER;

    public StoredValue(String copy, @Nullable String value) {
        this(copy, value, NO_END);
    }

    /** A row that has ended counts as absent, because another copy may have been read after its purge. */
    StoredValue at(long moment) {
        return end <= moment ? new StoredValue(copy, null) : this;
    }
}
