package io.throughline.spring.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** The meters that Micrometer has for other caches, with the tags that Spring Boot gives them. Thread-safe. */
record CacheMeters(Counter hits, Counter misses, Counter puts, Counter evictions) {

    /** Boot's own registrar would miss the caches of a pattern, which open at their first use. */
    static CacheMeters of(MeterRegistry registry, String cache) {
        Tags tags = Tags.of("cache", cache, "name", cache, "cache.manager", "cacheManager");
        return new CacheMeters(
                registry.counter("cache.gets", tags.and("result", "hit")),
                registry.counter("cache.gets", tags.and("result", "miss")),
                registry.counter("cache.puts", tags),
                registry.counter("cache.evictions", tags));
    }

    Cache.@Nullable ValueWrapper counted(Cache.@Nullable ValueWrapper found) {
        (found == null ? misses : hits).increment();
        return found;
    }
}
