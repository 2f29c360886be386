package io.throughline.cli.transfer.importing;

import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.ExpiryText;
import io.throughline.cli.transfer.Parsed;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.row.EntryEnd;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the times of a file's entry, and decides whether the map can store them.
 *
 * @param zone the zone of a time that names none
 * @param clock the shards' clock, on which a row expires
 */
public record ExpiryDecoder(Handling handling, @Nullable ZoneId zone, InstantSource clock) {

    /** For a map without {@code entry-ttl: row}. */
    public static final ExpiryDecoder REFUSING = new ExpiryDecoder(Handling.REFUSE, null, InstantSource.system());

    public static final ExpiryDecoder IGNORING = new ExpiryDecoder(Handling.IGNORE, null, InstantSource.system());

    private static final Pattern MAX_IDLE = Pattern.compile("-1|\\d{1,18}");

    /** What an import does with an expiry time. */
    public enum Handling {
        STORE,
        IGNORE,
        REFUSE
    }

    public static ExpiryDecoder storing(@Nullable ZoneId zone, InstantSource clock) {
        return new ExpiryDecoder(Handling.STORE, zone, clock);
    }

    /** @throws IllegalArgumentException if the time cannot be read */
    EntryEnd end(Parsed.Times times) {
        if (times.arePermanent() || handling == Handling.IGNORE) {
            return EntryEnd.NEVER;
        }
        long maxIdle = times.hasMaxIdle() ? maxIdle(times.maxIdle()) : 0;
        Instant ttlEnd = ExpiryText.parse(times.ttlEnd(), zone).orElse(null);
        if (ttlEnd != null && maxIdle <= 0) {
            throw new IllegalArgumentException(
                    "a separate expiry time for the time to live needs a max-idle time. Give it as the entry's expiry time instead");
        }
        return new EntryEnd(ExpiryText.parse(times.expiresAt(), zone).orElse(null), maxIdle, ttlEnd);
    }

    private static long maxIdle(String text) {
        if (!MAX_IDLE.matcher(text).matches()) {
            throw new IllegalArgumentException("the max-idle time '" + Excerpt.of(text)
                    + "' cannot be read: expected whole milliseconds, or -1 for the map's");
        }
        return Long.parseLong(text);
    }

    /** Says which time of an entry, readable or not, the map would lose. */
    Optional<String> loss(Parsed.Times times) {
        if (handling != Handling.REFUSE || times.arePermanent()) {
            return Optional.empty();
        }
        return Optional.of("the entry has " + (times.hasMaxIdle() ? "a max-idle time" : "an expiry time")
                + ", which only a map with entry-ttl: row can store (" + ErrorCode.EXPIRY_UNSUPPORTED + ")");
    }
}
