package io.throughline.bench.compare.loader;

import io.throughline.bench.compare.peers.AsyncMap;
import io.throughline.client.Reading;
import io.throughline.client.ResilientMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Sends the load through the resilient map. A call counts whether the cache or the shard served it.
 *
 * @param direct whether putAll and getAll go straight to the shards
 */
record ResilientAsyncMap(ResilientMap<String> map, boolean direct) implements AsyncMap {

    @Override
    public CompletionStage<?> put(String key, String value) {
        return map.putAsync(key, value);
    }

    @Override
    public CompletionStage<?> get(String key) {
        return map.getAsync(key).thenApply(Reading::value);
    }

    @Override
    public CompletionStage<?> delete(String key) {
        return map.removeAsync(key);
    }

    @Override
    public CompletionStage<?> putAll(Map<String, String> entries) {
        return direct ? map.putAllDirectAsync(entries) : map.putAllAsync(entries);
    }

    @Override
    public CompletionStage<Map<String, String>> getAll(Set<String> keys) {
        return (direct ? map.getAllDirectAsync(keys) : map.getAllAsync(keys)).thenApply(ResilientAsyncMap::found);
    }

    private static Map<String, String> found(Map<String, Reading<String>> readings) {
        Map<String, String> found = new HashMap<>(2 * readings.size());
        readings.forEach((key, reading) -> {
            String value = reading.value();
            if (value != null) {
                found.put(key, value);
            }
        });
        return found;
    }
}
