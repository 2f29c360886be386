package io.throughline.spring.cache;

import java.util.List;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;

/**
 * What the starter's beans need of the grid's caches. Applications should not use it. It is public only because its implementation may
 * stand in another class loader. Thread-safe.
 */
public interface GridCaches extends CacheManager {

    /** Returns the caches that a method's annotation names. */
    List<? extends Cache> resolve(CacheOperationInvocationContext<?> call);

    /** Makes one of the grid's caches, or a decorator of it, read what the method returns. Returns any other cache as it is. */
    Cache typed(Cache cache, CacheOperationInvocationContext<?> call);
}
