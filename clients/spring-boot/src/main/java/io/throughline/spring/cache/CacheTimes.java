package io.throughline.spring.cache;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridMapConfig;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.PatternMatchUtils;

/**
 * The time to live of each cache. Zero means that its results are permanent, as it does for Spring's other cache providers.
 *
 * @param byName by the name of a cache, or by a pattern of names
 */
record CacheTimes(Duration byDefault, Map<String, Duration> byName) {

    private static final String PROPERTY = "throughline.cache.time-to-live";
    private static final String DEFAULT_PROPERTY = "throughline.cache.default-time-to-live";

    CacheTimes {
        refuseNegative(DEFAULT_PROPERTY, byDefault);
        byName.forEach((name, time) -> refuseNegative(property(name), time));
    }

    /**
     * Returns null if the cache's results are permanent. A name wins over a pattern, and a longer pattern over a shorter one.
     *
     * @throws GridConfigException if the cache has a time to live that its map cannot store
     */
    @Nullable
    Duration of(GridMapConfig map) {
        String chosen = byName.containsKey(map.name())
                ? map.name()
                : byName.keySet().stream()
                        .filter(pattern -> PatternMatchUtils.simpleMatch(pattern, map.name()))
                        .max(Comparator.comparingInt(String::length))
                        .orElse(null);
        Duration time = chosen == null ? byDefault : byName.getOrDefault(chosen, byDefault);
        if (time.isZero()) {
            return null;
        }
        if (!map.rowsExpire()) {
            throw new GridConfigException((chosen == null ? DEFAULT_PROPERTY : property(chosen))
                    + " gives a time to live to the cache '" + map.declaredAs()
                    + "', whose rows do not expire. Set entry-ttl: row for that map in throughline.yaml, or set "
                    + property(map.declaredAs()) + " to 0.");
        }
        return time;
    }

    /** Tells whether the application has chosen a time for a cache. A 0 counts only under the cache's name or pattern. */
    boolean isGiven(String cache) {
        return !byDefault.isZero()
                || byName.keySet().stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, cache));
    }

    static String property(String name) {
        return PROPERTY + "[" + name + "]";
    }

    private static void refuseNegative(String property, Duration time) {
        if (time.isNegative()) {
            throw new GridConfigException(property + " is negative. Give a time such as 10m, or 0 for no expiry.");
        }
    }
}
