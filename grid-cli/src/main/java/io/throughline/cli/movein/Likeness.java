package io.throughline.cli.movein;

import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.table.RowDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the grid's row is a copy of the source's entry. */
final class Likeness {

    /** Hazelcast keeps whole seconds, and the clocks are known only so well. */
    static final Duration EARLY = Duration.ofSeconds(2);

    /** A row ends later than its entry by as long as its write took, which may include a failover. */
    static final Duration LATE = Duration.ofSeconds(30);

    private Likeness() {}

    /** Returns what differs. How much of an idle time has passed does not count, because each side has its own readers. */
    static Optional<String> difference(RowDigest source, RowDigest grid) {
        if (!source.sha256().equals(grid.sha256())) {
            return Optional.of("another value");
        }
        if (source.end().maxIdleMillis() != grid.end().maxIdleMillis()) {
            return Optional.of("another max-idle time");
        }
        Instant wanted = source.end().latest();
        Instant found = grid.end().latest();
        return isBefore(found, wanted, EARLY) || isBefore(wanted, found, LATE)
                ? Optional.of("another time to live")
                : Optional.empty();
    }

    /** Tells whether reads at the source have kept an entry alive since it was copied, so that its row would end too soon. */
    static boolean needsRenewal(EntryEnd source, EntryEnd grid) {
        return source.maxIdleMillis() > 0 && isBefore(grid.expiresAt(), source.expiresAt(), Duration.ZERO);
    }

    /** Null stands for never. */
    private static boolean isBefore(@Nullable Instant one, @Nullable Instant other, Duration margin) {
        return one != null && (other == null || one.plus(margin).isBefore(other));
    }
}
