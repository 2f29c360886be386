package io.throughline.mapstore.feature.earlier;

import io.throughline.mapstore.shard.EarlierSessions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Judges from one shard's sessions whether the evictions of an earlier client can still arrive. Thread-safe. */
final class Sightings {

    /** A client repeats a failed eviction for 30 s, and by default Hazelcast repeats each of those for 120 s. */
    static final Duration EVICTIONS_LAST = Duration.ofMinutes(3);

    private EarlierSessions last = new EarlierSessions(null, false, null);
    private long lastNanos;
    private @Nullable Long goneNanos;

    /** A client counts as connected until a look misses it, however long the shard is silent. */
    synchronized void saw(EarlierSessions sessions, long nowNanos) {
        if (last.lasting() && !sessions.lasting()) {
            goneNanos = nowNanos;
        }
        last = sessions;
        lastNanos = nowNanos;
    }

    /** Returns a sentence about the shard, or null if no such eviction can arrive. */
    synchronized @Nullable String suspicion(String shard, long nowNanos) {
        if (last.addresses() != null) {
            return "Such a client is connected to " + shard + " from " + last.addresses() + ".";
        }
        if (goneNanos != null && nowNanos - goneNanos < EVICTIONS_LAST.toNanos()) {
            return "Such a client was connected to " + shard + " a short time ago.";
        }
        Duration sinceRestart = last.sinceRestartForSwitch();
        return sinceRestart != null
                        && sinceRestart.plusNanos(nowNanos - lastNanos).compareTo(EVICTIONS_LAST) < 0
                ? "A table became plain just after a restart of " + shard + ", which hides such clients."
                : null;
    }
}
