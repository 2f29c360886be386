package io.throughline.mapstore.internal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a shard's primary says about the archiving of its WAL. It cannot tell whether a backup exists to which that WAL applies.
 *
 * @param lastFile the name of the last archived file; empty if the primary knows of none
 * @param lastAt when that file was archived, by the primary's clock
 * @param reason why the state is what it is, with the way out; empty if the primary archives by itself
 */
public record WalArchive(
        State state, String lastFile, @Nullable Instant lastAt, String reason) {

    /** Whether the WAL reaches an archive. */
    public enum State {
        WORKING,
        FAILING,
        OFF,
        UNKNOWN
    }

    public static WalArchive unknown(String reason) {
        return new WalArchive(State.UNKNOWN, "", null, reason);
    }
}
