package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import java.time.Duration;
import java.util.Optional;

/**
 * The setting for how long a member may be silent before the others expel it. Each member has its own, so it is a Hazelcast or system
 * property and not a key of throughline.yaml. Stateless.
 */
public final class MaxSilence {

    public static final String PROPERTY = "throughline.max.silence.seconds";

    /** What a grid gives to Hazelcast's own heartbeat timeout. */
    public static final int USUAL_TIMEOUT_SECONDS = 11;

    /** A healthy member on overloaded cores can be silent for more than a second. */
    private static final int SHORTEST_SECONDS = 2;

    private static final String TIMEOUT = ClusterProperty.MAX_NO_HEARTBEAT_SECONDS.getName();

    private MaxSilence() {}

    /** Sets the default of a member in its own process. An operator who has raised Hazelcast's timeout has asked for more patience. */
    public static void shortenUnlessSet(Config hazelcast) {
        // Config.getProperty falls back to the system property.
        if (hazelcast.getProperty(PROPERTY) == null
                && (hazelcast.getProperty(TIMEOUT) == null || timeoutSeconds(hazelcast) <= USUAL_TIMEOUT_SECONDS)) {
            hazelcast.setProperty(PROPERTY, Integer.toString(SHORTEST_SECONDS));
        }
    }

    /** The configuration must have no {@link #fault}. */
    public static Duration of(Config hazelcast) {
        String given = hazelcast.getProperty(PROPERTY);
        return Duration.ofSeconds(given == null ? timeoutSeconds(hazelcast) : Integer.parseInt(given.strip()));
    }

    /**
     * The lease is a tenth shorter than the silence, because clocks run at different rates. It also ends before Hazelcast's own timeout can
     * remove the member, unless the heartbeats are so rare that no time would be left.
     */
    static long leaseMillis(Config hazelcast) {
        long beforeTimeout =
                Math.max(SHORTEST_SECONDS * 1_000L, beforeTimeout(hazelcast).toMillis());
        return Math.min(of(hazelcast).toMillis() * 9 / 10, beforeTimeout);
    }

    /**
     * Returns the silence that Hazelcast's own timeout certainly tolerates. It counts from the last heartbeat, which can be an interval
     * old (5.7.0, {@code ClusterHeartbeatManager}), and the member looks at its split-brain protection once in an interval.
     */
    public static Duration beforeTimeout(Config hazelcast) {
        long interval = new HazelcastProperties(hazelcast).getSeconds(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS);
        return Duration.ofSeconds(timeoutSeconds(hazelcast) - 2 * interval);
    }

    /** Returns Hazelcast's own timeout. A member that hears no majority refuses all calls sooner, even without a lease. */
    static Duration timeout(Config hazelcast) {
        return Duration.ofSeconds(timeoutSeconds(hazelcast));
    }

    /** Tells whether the member can be expelled before Hazelcast's own timeout would remove it. */
    public static boolean isShortened(Config hazelcast) {
        return of(hazelcast).toSeconds() < timeoutSeconds(hazelcast);
    }

    public static Optional<String> fault(Config hazelcast) {
        String given = hazelcast.getProperty(PROPERTY);
        if (given == null) {
            return Optional.empty();
        }
        int seconds = given.strip().matches("[0-9]{1,9}") ? Integer.parseInt(given.strip()) : 0;
        int longest = timeoutSeconds(hazelcast);
        return seconds >= SHORTEST_SECONDS && seconds <= longest
                ? Optional.empty()
                : Optional.of(PROPERTY + " is '" + given + "' and should be a whole number from " + SHORTEST_SECONDS
                        + " to " + longest + ": less would expel busy members, and more needs a higher " + TIMEOUT
                        + " on all members");
    }

    private static int timeoutSeconds(Config hazelcast) {
        return new HazelcastProperties(hazelcast).getInteger(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
    }
}
