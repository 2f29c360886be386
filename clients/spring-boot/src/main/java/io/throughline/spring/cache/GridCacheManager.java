package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.ResilientGrid;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.util.PatternMatchUtils;

/** The maps that {@code throughline.cache.maps} names, each as the cache of its name. Thread-safe. */
final class GridCacheManager implements CacheManager {

    private final ResilientGrid grid;
    private final GridConfig config;
    private final List<String> maps;
    private final CacheTimes times;
    private final Supplier<HazelcastInstance> hazelcast;
    private final SerializedCopies copies;
    private final Map<String, GridCache> caches = new ConcurrentHashMap<>();

    // One for each application context, not static: a JVM may run several.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Caller> currentMethod = new ThreadLocal<>();

    /**
     * @param maps names, and patterns whose caches are opened at their first use
     * @throws GridConfigException if throughline.yaml lacks one of the named maps, or a time to live cannot be kept
     */
    GridCacheManager(
            ResilientGrid grid,
            GridConfig config,
            List<String> maps,
            CacheTimes times,
            Supplier<HazelcastInstance> hazelcast) {
        this.grid = grid;
        this.config = config;
        this.maps = maps;
        this.times = times;
        this.hazelcast = hazelcast;
        this.copies = new SerializedCopies(hazelcast);
        maps.stream().filter(name -> !name.contains("*")).forEach(name -> caches.put(name, open(name)));
        checkTimes();
    }

    /** The caches of a pattern open at their first use. Trying one name of each pattern finds their faults at the start. */
    private void checkTimes() {
        List<String> examples = Stream.of(
                        config.tables().stream().map(GridMapConfig::name),
                        maps.stream(),
                        times.byName().keySet().stream())
                .flatMap(names -> names)
                .map(name -> name.replace("*", "x"))
                .filter(this::serves)
                .toList();
        for (String name : times.byName().keySet()) {
            if (examples.stream().noneMatch(cache -> PatternMatchUtils.simpleMatch(name, cache))) {
                throw new GridConfigException(CacheTimes.property(name) + " names no cache: throughline.cache.maps has "
                        + String.join(", ", maps)
                        + ". Spring drops a * from a name unless you write it in brackets, as in \"[prices-*]\".");
            }
        }
        examples.forEach(name -> config.map(name).ifPresent(times::of));
    }

    private GridCache open(String name) {
        GridMapConfig map = config.map(name)
                .orElseThrow(() -> new GridConfigException("throughline.cache.maps: " + config.missing(name)));
        return new GridCache(grid, map, times.of(map), hazelcast, copies, currentMethod);
    }

    /** A wildcard stands only for maps that the grid stores, so that another cache manager can serve the rest. */
    boolean serves(String name) {
        return caches.containsKey(name)
                || (maps.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, name))
                        && config.map(name).isPresent());
    }

    @Override
    public @Nullable GridCache getCache(String name) {
        return serves(name) ? caches.computeIfAbsent(name, this::open) : null;
    }

    @Override
    public Collection<String> getCacheNames() {
        return new TreeSet<>(caches.keySet());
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
        GridCache cache = getCache(name);
        if (cache == null) {
            throw new IllegalArgumentException("there is no cache '" + name + "': throughline.cache.maps has "
                    + String.join(", ", maps)
                    + ". Add it there, and to the maps of throughline.yaml.");
        }
        return cache;
    }
}
