package io.throughline.mapstore.feature.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.hazelcast.core.HazelcastException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.internal.MemberSecurity.Login;
import io.throughline.mapstore.store.Refusals;
import java.net.InetAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Counts logins and denials, and logs the failures. A line appears once a minute at most, so that no caller can fill the disk. Thread-safe. */
final class SecurityLog {

    private static final Logger log = LoggerFactory.getLogger(Security.class);

    private static final Marker MARKER = MarkerFactory.getMarker(MemberSecurity.LOG_MARKER);

    private static final int LINES_A_MINUTE = 100;
    private static final int LONGEST_NAME = 255;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private final Map<Login, Counter> logins = new EnumMap<>(Login.class);
    private final Refusals refusals;

    // Logins and each user's denials have limits of their own, so that nobody can hide another's lines.
    private final Cache<String, Boolean> loginLines = recentLines();
    private final LoadingCache<String, Cache<String, Boolean>> denialLines = Caffeine.newBuilder()
            .executor(Runnable::run)
            .expireAfterAccess(Duration.ofMinutes(1))
            .build(user -> recentLines());

    SecurityLog(MeterRegistry meters, Refusals refusals) {
        this.refusals = refusals;
        for (Login outcome : Login.values()) {
            logins.put(
                    outcome,
                    Counter.builder("throughline.logins")
                            .description(
                                    "Logins of clients and on the health port: accepted, refused, throttled, or unchecked because no shard answered")
                            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .register(meters));
        }
    }

    private static Cache<String, Boolean> recentLines() {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .expireAfterWrite(Duration.ofMinutes(1))
                .build();
    }

    /** @param user null if the caller named no user of the grid. What it sent instead may be a password in the wrong field. */
    void login(@Nullable User user, InetAddress from, Verdict verdict) {
        Objects.requireNonNull(logins.get(verdict.login())).increment();
        if (verdict.login() != Login.ACCEPTED) {
            warn(
                    loginLines,
                    "failed logins",
                    "A login" + (user == null ? "" : " of user '" + user.name() + "'") + " from "
                            + from.getHostAddress() + " has failed: " + verdict.detail());
        }
    }

    /** Returns the denial as a client understands it. */
    HazelcastException denial(String user, RefusedException denial) {
        warn(denialLines.get(user), "denials of user '" + user + "'", String.valueOf(denial.getMessage()));
        return refusals.answer(denial);
    }

    private static void warn(Cache<String, Boolean> recent, String kind, String line) {
        recent.cleanUp();
        String logged = recent.estimatedSize() < LINES_A_MINUTE
                ? line
                : "Further " + kind + " in this minute are only counted.";
        if (recent.asMap().putIfAbsent(logged, true) == null) {
            log.warn(MARKER, "{}", printable(logged));
        }
    }

    static String printable(String line) {
        return UNPRINTABLE.matcher(line).replaceAll("?");
    }

    /** Shortens a name that a client has sent. */
    static String shown(String name) {
        return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME) + "...";
    }
}
