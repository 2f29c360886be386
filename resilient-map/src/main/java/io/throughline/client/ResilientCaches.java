package io.throughline.client;

import io.throughline.client.ClientMeters.Operation;
import io.throughline.client.direct.DirectCaches;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectOutcome;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.CacheStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A resilient client as the store of one application's Spring caches. Thread-safe. */
final class ResilientCaches implements CacheStore {

    private final Fallbacks fallbacks;
    private final Function<String, Serialization> serializations;
    private final DirectCaches caches;

    ResilientCaches(
            DirectGrid grid,
            Fallbacks fallbacks,
            Function<String, Serialization> serializations,
            Predicate<String> isCache) {
        this.fallbacks = fallbacks;
        this.serializations = serializations;
        this.caches = new DirectCaches(grid, isCache, (map, remove) -> write(map, remove, true));
    }

    private CompletableFuture<DirectOutcome> write(String map, DirectOperation operation, boolean readsOwnWrite) {
        return ResilientDecision.ofCache(map, operation, fallbacks, readsOwnWrite)
                .start();
    }

    @Override
    public Rows open(String name) {
        DirectMap map = caches.map(name);
        RowObjects objects = new RowObjects(map, serializations.apply(name), fallbacks.deserializers(), null);
        return new Rows() {
            @Override
            public CompletableFuture<Boolean> fill(
                    Object key, Object value, @Nullable Duration ttl, long readNanos, boolean replaces) {
                fallbacks.refuseIfClosed();
                long begun = System.nanoTime();
                return write(name, map.fill(objects.key(key), objects.value(value), ttl, readNanos), replaces)
                        .whenComplete((_, failure) -> fallbacks
                                .meters()
                                .done(Operation.PUT_IF_ABSENT, begun, failure == null ? ServedBy.SHARD : null, failure))
                        .thenApply(DirectOutcome::applied);
            }

            @Override
            public boolean isUnchanged(Object key, long readNanos) {
                return caches.isUnchanged(map, objects.key(key), readNanos);
            }

            @Override
            public void markCleared() {
                caches.markCleared(map);
            }

            @Override
            public Intent intend(@Nullable Object key) {
                return caches.intend(map, key == null ? null : objects.key(key));
            }
        };
    }

    @Override
    public void close() {
        caches.close();
    }
}
