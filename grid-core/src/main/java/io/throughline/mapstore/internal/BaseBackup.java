package io.throughline.mapstore.internal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a shard's last base backup.
 *
 * @param lastAt when it was completed; null if none is known
 * @param reason why the state is what it is, with the way out
 */
public record BaseBackup(State state, @Nullable Instant lastAt, String reason) {

    /** A shard that is meant to have backups and has none is overdue too. */
    public enum State {
        RECENT,
        OVERDUE,
        UNKNOWN
    }

    public static BaseBackup unknown(String reason) {
        return new BaseBackup(State.UNKNOWN, null, reason);
    }
}
