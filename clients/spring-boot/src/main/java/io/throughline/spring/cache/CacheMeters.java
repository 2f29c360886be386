package io.throughline.spring.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** The meters that Micrometer has for other caches, with the tags that Spring Boot gives them. Thread-safe. */
record CacheMeters(Counter hits, Counter misses, Counter puts, Counter evictions) {

    /** Boot's own registrar would miss the caches of a pattern, which open at their first use. */
    static CacheMeters of(MeterRegistry registry, String cache) {
        Tags tags = Tags.of("cache", cache, "name", cache, "cache.manager", "cacheManager");
        return new CacheMeters(
                counter(registry, "cache.gets", tags.and("result", "hit")),
                counter(registry, "cache.gets", tags.and("result", "miss")),
                counter(registry, "cache.puts", tags),
                counter(registry, "cache.evictions", tags));
    }

    /** The Micrometer of Spring Boot 3.4 lacks the overload that takes {@link Tags}. */
    private static Counter counter(MeterRegistry registry, String name, Iterable<Tag> tags) {
        return registry.counter(name, tags);
    }

    Cache.@Nullable ValueWrapper counted(Cache.@Nullable ValueWrapper found) {
        (found == null ? misses : hits).increment();
        return found;
    }
}
