package io.throughline.client;

import io.throughline.client.ClientMeters.Operation;
import io.throughline.client.direct.CacheShards;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectOutcome;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.CacheStore;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.IntentRows.Row;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A resilient client as the store of one application's Spring caches. Thread-safe. */
final class ResilientCaches implements CacheStore {

    private final DirectGrid grid;
    private final CacheShards shards;
    private final Fallbacks fallbacks;
    private final Function<String, Serialization> serializations;
    private final Map<String, DirectMap> maps = new ConcurrentHashMap<>();
    private final EvictionIntents intents;

    ResilientCaches(
            DirectGrid grid,
            Fallbacks fallbacks,
            Function<String, Serialization> serializations,
            Predicate<String> isCache) {
        this.grid = grid;
        this.shards = grid.cacheShards();
        this.fallbacks = fallbacks;
        this.serializations = serializations;
        this.intents = new EvictionIntents(
                shards,
                name -> isCache.test(name) ? map(name) : null,
                row -> CompletableFuture.runAsync(() -> evict(row), Thread::startVirtualThread));
        intents.start();
    }

    private DirectMap map(String name) {
        return maps.computeIfAbsent(
                name,
                _ -> grid.map(
                        name,
                        KeyType.of(grid.config().map(name).orElseThrow().keyFormat())
                                .javaType()));
    }

    /** This needs no member, and no right or setting beyond those of a remove. */
    private void evict(Row intent) {
        DirectMap map = map(intent.table().map());
        if (intent.key() == null) {
            shards.markCleared(map);
            shards.forAllKeys(map, keys -> remove(map, keys));
        } else {
            remove(map, map.table().keyType().find(intent.key()).stream().toList());
        }
    }

    private void remove(DirectMap map, List<Key> keys) {
        keys.stream()
                .map(key -> write(map, map.remove(key.toObject()), true))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private CompletableFuture<DirectOutcome> write(DirectMap map, DirectOperation operation, boolean readsOwnWrite) {
        return ResilientDecision.ofCache(map.table().map(), operation, fallbacks, readsOwnWrite)
                .start();
    }

    @Override
    public Rows open(String name) {
        DirectMap map = map(name);
        RowObjects objects = new RowObjects(map, serializations.apply(name), fallbacks.deserializers(), null);
        return new Rows() {
            @Override
            public CompletableFuture<Boolean> fill(
                    Object key, Object value, @Nullable Duration ttl, long readNanos, boolean replaces) {
                fallbacks.refuseIfClosed();
                long begun = System.nanoTime();
                return write(map, map.fill(objects.key(key), objects.value(value), ttl, readNanos), replaces)
                        .whenComplete((_, failure) -> fallbacks
                                .meters()
                                .done(Operation.PUT_IF_ABSENT, begun, failure == null ? ServedBy.SHARD : null, failure))
                        .thenApply(DirectOutcome::applied);
            }

            @Override
            public boolean isUnchanged(Object key, long readNanos) {
                return shards.isUnchanged(map, objects.key(key), readNanos);
            }

            @Override
            public void markCleared() {
                shards.markCleared(map);
            }

            @Override
            public Intent intend(@Nullable Object key) {
                // The remove is never sent. Making it checks the key and the right.
                DirectOperation remove = key == null ? null : map.remove(objects.key(key));
                return intents.intend(
                        new Row(UUID.randomUUID(), map.table(), remove == null ? null : remove.printedKey()),
                        remove == null ? null : remove.shard());
            }
        };
    }

    @Override
    public void close() {
        intents.close();
    }
}
