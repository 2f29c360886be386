package io.throughline.spring.cache;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.CacheStore;
import io.throughline.spring.ThroughlineProperties;
import io.throughline.spring.transaction.MethodRun;
import io.throughline.spring.transaction.SpringTransactions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.util.PatternMatchUtils;

/** The maps that {@code throughline.cache.maps} names, each as the cache of its name. Thread-safe. */
final class GridCacheManager implements GridCaches {

    private static final Logger LOG = LoggerFactory.getLogger(GridCacheManager.class);

    private final ResilientGrid grid;
    private final GridConfig config;
    private final List<String> maps;
    private final CacheStore store;
    private final CacheTimes times;
    private final CacheContext context;
    private final Map<String, GridCache> caches = new ConcurrentHashMap<>();

    /** Opening a map waits for a member, and the map's own computeIfAbsent would pin a virtual thread meanwhile. */
    private final Lock opening = new ReentrantLock();

    /**
     * Opens the caches that are named in full. Those of a pattern are opened at their first use.
     *
     * @throws GridConfigException if throughline.yaml lacks one of the named maps, or a time to live cannot be kept
     */
    GridCacheManager(
            ResilientGrid grid,
            ThroughlineProperties properties,
            Supplier<HazelcastInstance> hazelcast,
            MeterRegistry meters,
            Supplier<CacheErrorHandler> errors,
            @Nullable SpringTransactions transactions) {
        JsonRows.tryJackson();
        this.grid = grid;
        this.config = new GridConfigReader().readWithoutLogin(properties.file());
        this.maps = properties.cache().maps();
        this.times = new CacheTimes(
                properties.cache().defaultTimeToLive(), properties.cache().timeToLive());
        this.context = new CacheContext(hazelcast, meters, errors, new ThreadLocal<>(), transactions);
        this.store = CacheRows.storeOf(grid, this::serves);
        try {
            maps.stream().filter(name -> !name.contains("*")).forEach(name -> caches.put(name, open(name)));
            checkTimes();
        } catch (RuntimeException refused) {
            store.close();
            throw refused;
        }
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
        GridCache cache = new GridCache(grid, store, map, times.of(map), context);
        if (!times.isGiven(name)) {
            LOG.warn(
                    "The cache '{}' has no time to live. It is stored, so it keeps its old answers after a restart, even if the"
                            + " application's database has been restored or reset. Set {} to a time such as 1h, or to 0 if you want"
                            + " that. Without the line throughline.cache.maps, Spring Boot keeps the caches in memory.",
                    name,
                    CacheTimes.property(name));
        }
        return cache;
    }

    /** A wildcard stands only for maps that the grid stores, so that another cache manager can serve the rest. */
    private boolean serves(String name) {
        return caches.containsKey(name)
                || (maps.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, name))
                        && config.map(name).isPresent());
    }

    @Override
    public @Nullable GridCache getCache(String name) {
        if (caches.containsKey(name) || !serves(name)) {
            return caches.get(name);
        }
        opening.lock();
        try {
            if (!caches.containsKey(name)) {
                caches.put(name, open(name));
            }
            return caches.get(name);
        } finally {
            opening.unlock();
        }
    }

    @Override
    public Collection<String> getCacheNames() {
        return new TreeSet<>(caches.keySet());
    }

    @Override
    public Cache typed(Cache cache, CacheOperationInvocationContext<?> call) {
        return cache instanceof MethodCache || !serves(cache.getName())
                ? cache
                : new MethodCache(
                        cache, context.currentMethod(), context.begin(Caller.of(call), MethodRun.intercepted()));
    }

    /** Another cache manager may have a cache of the same name. */
    @Override
    public boolean isOfGrid(Cache cache) {
        return cache instanceof MethodCache && cache.getNativeCache() instanceof ResilientKeyedMap;
    }

    @Override
    public void announce(Cache cache, @Nullable Object key, boolean all) {
        if (!(cache instanceof MethodCache(Cache decorated, var current, Invocation call)) || !isOfGrid(cache)) {
            return;
        }
        if (key == null) {
            require(cache.getName()).evictions().announceAll(call, all);
        } else {
            // A decorator may change the key, for example by a tenant's prefix.
            var _ = new MethodCache(decorated, current, call.announcing()).evictIfPresent(key);
        }
    }

    @Override
    public void close() {
        store.close();
    }

    @Override
    public List<GridCache> resolve(CacheOperationInvocationContext<?> call) {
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
