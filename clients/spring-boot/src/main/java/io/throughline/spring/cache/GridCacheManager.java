package io.throughline.spring.cache;

import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;

/** The maps that {@code throughline.cache.maps} names, each as the cache of its name. */
final class GridCacheManager implements CacheManager {

    private final Map<String, GridCache> caches = new LinkedHashMap<>();

    // One for each application context, not static: a JVM may run several.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Caller> currentMethod = new ThreadLocal<>();

    /** @throws GridConfigException if throughline.yaml lacks one of the maps */
    GridCacheManager(ResilientGrid grid, GridConfig config, List<String> maps) {
        for (String name : maps) {
            GridMapConfig map = config.map(name)
                    .orElseThrow(() -> new GridConfigException("throughline.cache.maps: " + config.missing(name)));
            caches.put(name, new GridCache(name, grid.map(name), map.valueFormat(), currentMethod));
        }
    }

    @Override
    public @Nullable GridCache getCache(String name) {
        return caches.get(name);
    }

    @Override
    public Collection<String> getCacheNames() {
        return caches.keySet();
    }

    /** Holds the annotated method for which a thread is calling a cache; see {@link MethodCache}. */
    ThreadLocal<@Nullable Caller> currentMethod() {
        return currentMethod;
    }

    /** Returns the caches that a method's annotation names. */
    List<GridCache> resolve(CacheOperationInvocationContext<?> call) {
        return call.getOperation().getCacheNames().stream().map(this::require).toList();
    }

    private GridCache require(String name) {
        GridCache cache = caches.get(name);
        if (cache == null) {
            throw new IllegalArgumentException("there is no cache '" + name + "': throughline.cache.maps has "
                    + String.join(", ", caches.keySet())
                    + ". Add it there, and to the maps of throughline.yaml.");
        }
        return cache;
    }
}
