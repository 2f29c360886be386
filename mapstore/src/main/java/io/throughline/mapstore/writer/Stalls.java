package io.throughline.mapstore.writer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Decides which sessions have waited too long for their senders, and when to look again. Times are nanoTime's. Not thread-safe. */
final class Stalls {

    private static final long BETWEEN_LOOKS = Duration.ofSeconds(1).toNanos();

    /** A blocked writer waits for its lock only briefly and then pauses, so rare looks would miss it. */
    private static final long BETWEEN_CLOSE_LOOKS = Duration.ofMillis(25).toNanos();

    /** This has passed when a frozen member is expelled, so that its fence need not wait. */
    private static final long PATIENCE = Duration.ofSeconds(2).toNanos();

    /** A command fails if it loses its session, and some keep a transaction open while they work on other shards. */
    private static final long PATIENCE_WITH_COMMANDS = Duration.ofSeconds(10).toNanos();

    /** Sweeps and vacuum never wait for a locked row, but they must get to it in the end. */
    private static final long ABANDONED_AFTER = Duration.ofMinutes(1).toNanos();

    private record Stall(WaitingSender sender, long since) {

        long untilOverdue(long now) {
            return since + (sender.retries() ? PATIENCE : PATIENCE_WITH_COMMANDS) - now;
        }

        boolean isOld(long now) {
            return now - since >= ABANDONED_AFTER;
        }

        long untilNextLook(long now) {
            return isOld(now) ? BETWEEN_LOOKS : Math.max(BETWEEN_CLOSE_LOOKS, untilOverdue(now));
        }
    }

    private Map<String, Stall> byMark = Map.of();

    /** Takes the whole result of one look. */
    void saw(List<WaitingSender> senders, long now) {
        Map<String, Stall> found = new HashMap<>();
        for (WaitingSender sender : senders) {
            // The session was not waiting at the look before, so any earlier time went into a slow statement.
            long since = now - Math.min(sender.waited().toNanos(), BETWEEN_LOOKS);
            found.put(sender.mark(), byMark.getOrDefault(sender.mark(), new Stall(sender, since)));
        }
        byMark = found;
    }

    /** Returns the marks of the sessions to end if another session waits for them. */
    String[] overdue(long now) {
        return marks(stall -> stall.untilOverdue(now) <= 0);
    }

    /** Returns the marks of the sessions to end in any case. */
    String[] abandoned(long now) {
        return marks(stall ->
                stall.isOld(now) && stall.sender().retries() && stall.sender().writes());
    }

    Duration untilNextLook(long now) {
        return Duration.ofNanos(byMark.values().stream()
                .mapToLong(stall -> stall.untilNextLook(now))
                .reduce(BETWEEN_LOOKS, Math::min));
    }

    private String[] marks(Predicate<Stall> wanted) {
        return byMark.values().stream()
                .filter(wanted)
                .map(stall -> stall.sender().mark())
                .toArray(String[]::new);
    }
}
