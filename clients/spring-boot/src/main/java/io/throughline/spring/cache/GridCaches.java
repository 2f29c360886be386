package io.throughline.spring.cache;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;

/**
 * What the starter's beans need of the grid's caches. Applications should not use it. It is public only because its implementation may
 * stand in another class loader. Thread-safe.
 */
public interface GridCaches extends CacheManager, AutoCloseable {

    /** Returns the caches that a method's annotation names. */
    List<? extends Cache> resolve(CacheOperationInvocationContext<?> call);

    /** Makes one of the grid's caches, or a decorator of it, read what the method returns. Returns any other cache as it is. */
    Cache typed(Cache cache, CacheOperationInvocationContext<?> call);

    /** Tells whether a result of {@link #typed} keeps its results in the grid. */
    boolean isOfGrid(Cache cache);

    /**
     * Says that a method is going to change what a result of {@link #typed} holds.
     *
     * @param key null if only the method's result tells it, or if all keys change
     */
    void announce(Cache cache, @Nullable Object key, boolean all);

    @Override
    void close();
}
