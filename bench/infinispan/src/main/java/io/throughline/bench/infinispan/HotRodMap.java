package io.throughline.bench.infinispan;

import io.throughline.bench.compare.peers.AsyncMap;
import io.throughline.bench.compare.peers.Increment;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.infinispan.client.hotrod.RemoteCache;

/** A cache, through the Hot Rod client. That client runs tasks only synchronously, so each takes a waiting thread. */
record HotRodMap(RemoteCache<String, String> cache, Executor waiting) implements AsyncMap {

    @Override
    public CompletionStage<?> put(String key, String value) {
        return cache.putAsync(key, value);
    }

    @Override
    public CompletionStage<?> get(String key) {
        return cache.getAsync(key);
    }

    @Override
    public CompletionStage<?> delete(String key) {
        return cache.removeAsync(key);
    }

    @Override
    public CompletionStage<?> putAll(Map<String, String> entries) {
        return cache.putAllAsync(entries);
    }

    @Override
    public CompletionStage<Map<String, String>> getAll(Set<String> keys) {
        return cache.getAllAsync(keys);
    }

    @Override
    public CompletionStage<?> increment() {
        return CompletableFuture.runAsync(() -> cache.execute(IncrementTask.NAME, Map.of(), Increment.KEY), waiting);
    }
}
