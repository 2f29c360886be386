package io.throughline.cli.transfer;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the expiry time of a file's entry into the time to live that Hazelcast's {@code set} takes.
 *
 * @param zone the zone of a time that names none
 * @param clock the shards' clock, on which a row expires
 * @param whenIgnored is run for each entry whose expiry time is ignored
 */
public record ExpiryDecoder(Handling handling, @Nullable ZoneId zone, InstantSource clock, Runnable whenIgnored) {

    /** For a map without {@code entry-ttl: row}. */
    public static final ExpiryDecoder REFUSING =
            new ExpiryDecoder(Handling.REFUSE, null, InstantSource.system(), () -> {});

    public static final ExpiryDecoder IGNORING =
            new ExpiryDecoder(Handling.IGNORE, null, InstantSource.system(), () -> {});

    /** What an import does with an expiry time. */
    public enum Handling {
        STORE,
        IGNORE,
        REFUSE
    }

    public static ExpiryDecoder storing(@Nullable ZoneId zone, InstantSource clock) {
        return new ExpiryDecoder(Handling.STORE, zone, clock, () -> {});
    }

    /** For a CSV file and a map without {@code entry-ttl: row}. Earlier releases imported such a file, so it is not refused. */
    public static ExpiryDecoder warning(Consumer<String> say) {
        AtomicBoolean said = new AtomicBoolean();
        return new ExpiryDecoder(Handling.IGNORE, null, InstantSource.system(), () -> {
            if (!said.getAndSet(true)) {
                say.accept(
                        "The file has expiry times, but its entries become permanent, because the map lacks entry-ttl: row."
                                + " Pass --ignore-expiry if that is intended.");
            }
        });
    }

    /** @throws IllegalArgumentException if the time cannot be read */
    Optional<Instant> expiresAt(Parsed.Entry entry) {
        if (handling != Handling.IGNORE) {
            return ExpiryText.parse(entry.expiresAt(), zone);
        }
        if (!ExpiryText.isNever(entry.expiresAt())) {
            whenIgnored.run();
        }
        return Optional.empty();
    }

    /** Returns whether the entry has an expiry time, readable or not, that the map would lose. */
    boolean refuses(Parsed.Entry entry) {
        return handling == Handling.REFUSE && !ExpiryText.isNever(entry.expiresAt());
    }

    boolean hasPassed(Instant expiresAt) {
        return !expiresAt.isAfter(clock.instant());
    }

    /** Returns at least a millisecond, because Hazelcast takes 0 to mean that the entry never expires. */
    Duration timeUntil(Instant expiresAt) {
        Duration left = Duration.between(clock.instant(), expiresAt);
        return left.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ofMillis(1) : left;
    }
}
