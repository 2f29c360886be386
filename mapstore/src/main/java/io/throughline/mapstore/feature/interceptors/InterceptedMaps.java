package io.throughline.mapstore.feature.interceptors;

import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.map.impl.InterceptorRegistry;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.store.Feature;
import io.throughline.mapstore.store.MapFeature;
import io.throughline.mapstore.store.MapWiring;
import io.throughline.mapstore.store.MemberCore;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.RowAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a map on its shards while it has interceptors, because a resilient client must learn of them when no member answers. A mark
 * outlasts a restart and {@code destroy}, as the rows do. Hazelcast forgets its interceptors at both. Thread-safe.
 */
public final class InterceptedMaps implements Feature {

    private static final Logger log = LoggerFactory.getLogger(InterceptedMaps.class);

    private final MemberCore core;
    private final Map<MemberShard, ShardMarks> shards = new ConcurrentHashMap<>();

    /** The maps that had interceptors before this member started or created them anew, and that have got none since. */
    private final Set<String> forgotten = ConcurrentHashMap.newKeySet();

    private final Set<String> marked = ConcurrentHashMap.newKeySet();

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
        shards.values().forEach(shard -> marked.addAll(shard.read()));
        Predicate<String> stored = core.config().storedMaps();
        core.patches()
                .install(
                        Patch.INTERCEPTORS,
                        hooks -> hooks.maps().replaceInterceptors(map -> stored.test(map) ? new Registry(map) : null));
    }

    @Override
    public @Nullable MapFeature forMap(MapWiring wiring) {
        String map = wiring.table().map();
        if (!marked.contains(map)) {
            return null;
        }
        forgotten.add(map);
        return new MapFeature() {
            @Override
            public void check(Verb verb, RowAddress row, Object value) {
                if (forgotten.remove(map)) {
                    log.warn(
                            "Map {} is used without the interceptors that its rows were written with. Hazelcast forgets them at destroy"
                                    + " and when all members restart. Add them again before the map is used (docs/guides/interceptors.md)",
                            map);
                }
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
        forgotten.remove(map);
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
    private final class Registry extends InterceptorRegistry {

        private final String map;

        Registry(String map) {
            this.map = map;
        }

        @Override
        public synchronized void register(String id, MapInterceptor interceptor) {
            super.register(id, interceptor);
            if (!(interceptor instanceof ReadOnly)) {
                tellShards(map, true);
            }
        }

        @Override
        public synchronized boolean deregister(String id) {
            boolean removed = super.deregister(id);
            if (getInterceptors().stream().allMatch(ReadOnly.class::isInstance)) {
                tellShards(map, false);
            }
            return removed;
        }
    }
}
