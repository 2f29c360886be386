package io.throughline.spring.cache;

import java.util.Collection;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;

/** Lets another resolver choose a method's caches, and makes the grid's caches among them read what the method returns. */
record TypedCacheResolver(GridCaches caches, CacheResolver resolver) implements CacheResolver {

    @Override
    public Collection<? extends Cache> resolveCaches(CacheOperationInvocationContext<?> call) {
        return resolver.resolveCaches(call).stream()
                .map(cache -> caches.typed(cache, call))
                .toList();
    }
}
