package io.throughline.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** Is told when members may never learn of a direct write. Thread-safe. */
@FunctionalInterface
interface LostEvictions {

    String CLOSED = "this client was closed before they answered";
    String DENIED = "they deny this user the eviction";
    String BACKLOG = "too many writes were waiting to be reported";
    String NO_MEMBER = "the Hazelcast instance is not connected";

    void report(String map, String reason);

    /** Warns once a minute for each map. */
    static LostEvictions toLog() {
        Cache<String, String> warned = Caffeine.newBuilder()
                .expireAfterWrite(Duration.ofMinutes(1))
                .executor(Runnable::run)
                .build();
        return (map, reason) -> {
            if (warned.asMap().putIfAbsent(map, reason) == null) {
                LoggerFactory.getLogger(LostEvictions.class)
                        .warn(
                                "Members may have missed direct writes to map {}, because {}. The rows are stored, but cached entries"
                                        + " may be old until they expire, and listeners may have missed events. If the map has query caches, create them again.",
                                map,
                                reason);
            }
        };
    }
}
