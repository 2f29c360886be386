package io.throughline.client.direct;

import io.throughline.mapstore.internal.CacheStore.Intent;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.IntentRows.Row;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One application's Spring caches at the shards. Keys are those that {@link DirectMap} takes. Thread-safe. */
public final class DirectCaches implements AutoCloseable {

    private final DirectGrid grid;
    private final CacheShards shards;
    private final BiFunction<String, DirectOperation, CompletableFuture<?>> remover;
    private final Map<String, DirectMap> maps = new ConcurrentHashMap<>();
    private final EvictionIntents intents;

    /**
     * Returns when the overdue evictions have been tried.
     *
     * @param remover starts a remove on the named map, and tells the key's member of it
     */
    public DirectCaches(
            DirectGrid grid,
            Predicate<String> isCache,
            BiFunction<String, DirectOperation, CompletableFuture<?>> remover) {
        this.grid = grid;
        this.shards = grid.cacheShards();
        this.remover = remover;
        this.intents = new EvictionIntents(
                shards,
                name -> isCache.test(name) ? map(name) : null,
                row -> CompletableFuture.runAsync(() -> evict(row), Thread::startVirtualThread));
        intents.start();
    }

    public DirectMap map(String name) {
        return maps.computeIfAbsent(
                name,
                _ -> grid.map(
                        name,
                        KeyType.of(grid.config().map(name).orElseThrow().keyFormat())
                                .javaType()));
    }

    public boolean isUnchanged(DirectMap map, Object key, long readNanos) {
        return shards.isUnchanged(map, key, readNanos);
    }

    public void markCleared(DirectMap map) {
        shards.markCleared(map);
    }

    /** @param key null for all keys */
    public Intent intend(DirectMap map, @Nullable Object key) {
        // The remove is never sent. Making it checks the key and the right.
        DirectOperation remove = key == null ? null : map.remove(key);
        return intents.intend(
                new Row(UUID.randomUUID(), map.table(), remove == null ? null : remove.printedKey()),
                remove == null ? null : remove.shard());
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
                .map(key -> remover.apply(map.table().map(), map.remove(key.toObject())))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        intents.close();
    }
}
