package io.throughline.mapstore.feature.interceptors;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.map.impl.InterceptorRegistry;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.shared.MissingInterceptors;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Marks a map on its shards while it has interceptors, because a resilient client must learn of them when no member answers. A mark
 * outlasts a restart and {@code destroy}, as the rows do. Hazelcast forgets its interceptors at both, so a marked map then refuses
 * the calls that would pass them. Only a plain map loses its mark at {@code destroy}, together with its rows. Thread-safe.
 */
public final class InterceptedMaps implements Feature {

    private static final Duration RECHECK = Duration.ofSeconds(2);

    private final MemberCore core;
    private final Map<MemberShard, ShardMarks> shards = new ConcurrentHashMap<>();

    private final Set<String> marked = ConcurrentHashMap.newKeySet();

    /** The latest registry of each map that has begun without its interceptor. */
    private final Map<String, Registry> registries = new ConcurrentHashMap<>();

    public InterceptedMaps(MemberCore core) {
        this.core = core;
        core.shards().forEach(this::open);
    }

    private ShardMarks open(MemberShard shard) {
        return shards.computeIfAbsent(shard, first -> new ShardMarks(shard.pool(), CommitGuard.of(core.config())));
    }

    /** An added shard gets the marks that the others have. */
    @Override
    public synchronized void attach(MemberShard shard) {
        boolean added = !shards.containsKey(shard);
        ShardMarks marks = open(shard);
        shard.add(marks);
        for (String map : marked) {
            if (added
                    && core.config()
                            .map(map)
                            .filter(settings -> settings.isOn(shard.name()))
                            .isPresent()) {
                var unused = marks.set(map, true);
            }
        }
    }

    @Override
    public void beforeRouting(Placement next) {
        shards.keySet().retainAll(core.shards());
    }

    @Override
    public void install() {
        marked.addAll(readMarks(Deadline.after(core.config().connections().startTimeout())));
        Predicate<String> stored = core.config().storedMaps();
        core.patches().install(Patch.INTERCEPTORS, hooks -> {
            hooks.maps().replaceInterceptors(map -> stored.test(map) ? new Registry(map) : null);
            if (core.config().tables().stream().anyMatch(GridMapConfig::isPlain)) {
                hooks.maps().wrapProxies(this::unmarkingPlainMaps);
            }
        });
    }

    /** A shard without partitions may be lost, and members start without it. */
    private Set<String> readMarks(Deadline patience) {
        Placement placement = core.liveRoutes().placement();
        return shards.values().stream()
                .filter(shard -> placement.uses(shard.name(), core.config()))
                .flatMap(shard -> shard.read(patience).stream())
                .collect(Collectors.toSet());
    }

    /** A member that is starting does not hear of an interceptor's removal, so it asks again for as long as it misses one. */
    @Override
    public void start() {
        core.member().repeat("looks whether a missing interceptor is still wanted", this::forgetRemovedMarks, RECHECK);
    }

    private void forgetRemovedMarks() {
        List<Registry> waiting = registries.values().stream()
                .filter(registry -> registry.missing)
                .toList();
        if (!waiting.isEmpty()) {
            Set<String> stillMarked = readMarks(Deadline.now());
            waiting.stream()
                    .filter(registry -> !stillMarked.contains(registry.map))
                    .forEach(Registry::stopMissing);
        }
    }

    private RemoteService unmarkingPlainMaps(RemoteService next) {
        return new RemoteService() {
            @Override
            public DistributedObject createDistributedObject(String map, UUID source, boolean local) {
                return next.createDistributedObject(map, source, local);
            }

            @Override
            public void destroyDistributedObject(String map, boolean local) {
                if (!local
                        && marked.contains(map)
                        && core.config().map(map).filter(GridMapConfig::isPlain).isPresent()) {
                    tellShards(map, false);
                }
                next.destroyDistributedObject(map, local);
            }
        };
    }

    /** A shard that does not answer in time is told later, because the interceptor is in force already. */
    private void tellShards(String map, boolean intercepted) {
        CompletableFuture<Void> told = mark(map, intercepted);
        // A joining member gets the interceptors of all maps on one thread, and must not wait, because partitions are
        // already on their way. It is never the master, and addInterceptor waits for every member, so the master's wait
        // is enough. All wait for a removal, or one member's could arrive after the mark of the next interceptor.
        if (!intercepted || core.membership().isMaster()) {
            told.completeOnTimeout(null, core.config().write().timeout().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private synchronized CompletableFuture<Void> mark(String map, boolean intercepted) {
        if (intercepted) {
            marked.add(map);
        } else {
            marked.remove(map);
        }
        GridMapConfig settings = core.config().map(map).orElseThrow();
        return CompletableFuture.allOf(shards.values().stream()
                .filter(shard -> settings.isOn(shard.name()))
                .map(shard -> shard.set(map, intercepted))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Hazelcast calls it on every member, and never on a partition thread. */
    private final class Registry extends InterceptorRegistry implements MissingInterceptors {

        private final String map;
        private volatile boolean missing;

        Registry(String map) {
            this.map = map;
            this.missing = marked.contains(map);
            if (missing) {
                registries.put(map, this);
            }
        }

        synchronized void stopMissing() {
            if (missing) {
                missing = false;
                marked.remove(map);
            }
        }

        @Override
        public @Nullable RuntimeException refusal() {
            if (!missing) {
                return null;
            }
            return core.refusals()
                    .answer(new RefusedException(
                            ErrorCode.MAP_OUT_OF_SERVICE,
                            "map '" + map
                                    + "' lacks the interceptor that its rows were written with, because Hazelcast forgets"
                                    + " interceptors at destroy and when all members restart. Nothing was read or stored. Add it"
                                    + " again with addInterceptor. If the map should have none, call removeInterceptor with any id"
                                    + " (docs/guides/interceptors.md).",
                            null));
        }

        @Override
        public synchronized void register(String id, MapInterceptor interceptor) {
            super.register(id, interceptor);
            if (!(interceptor instanceof ReadOnly)) {
                missing = false;
                tellShards(map, true);
            }
        }

        /** Whoever removes an interceptor that only watches has not given up a missing one. */
        @Override
        public synchronized boolean deregister(String id) {
            boolean onlyWatched = getId2InterceptorMap().get(id) instanceof ReadOnly;
            boolean removed = super.deregister(id);
            if (!onlyWatched && getInterceptors().stream().allMatch(ReadOnly.class::isInstance)) {
                missing = false;
                tellShards(map, false);
            }
            return removed;
        }
    }
}
