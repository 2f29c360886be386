package io.throughline.client;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.direct.DirectMap;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * A {@link ResilientKeyedMap} whose keys are a {@code String} of 1 to 512 bytes of UTF-8. Thread-safe.
 *
 * @param <V> {@code String}, {@code HazelcastJsonValue} or {@code byte[]}, by the map's {@code value-format}
 */
// The methods are declared again because compiled programs link to their signatures with String.
public final class ResilientMap<V> extends ResilientKeyedMap<String, V> {

    ResilientMap(HazelcastInstance hazelcast, String name, DirectMap rows, Fallbacks fallbacks) {
        super(hazelcast, name, rows, fallbacks);
    }

    @Override
    public ServedBy put(String key, V value) {
        return super.put(key, value);
    }

    @Override
    public CompletionStage<ServedBy> putAsync(String key, V value) {
        return super.putAsync(key, value);
    }

    @Override
    public Reading<V> get(String key) {
        return super.get(key);
    }

    @Override
    public CompletionStage<Reading<V>> getAsync(String key) {
        return super.getAsync(key);
    }

    @Override
    public ServedBy remove(String key) {
        return super.remove(key);
    }

    @Override
    public CompletionStage<ServedBy> removeAsync(String key) {
        return super.removeAsync(key);
    }

    @Override
    public Decision<V> putIfAbsent(String key, V value) {
        return super.putIfAbsent(key, value);
    }

    @Override
    public CompletionStage<Decision<V>> putIfAbsentAsync(String key, V value) {
        return super.putIfAbsentAsync(key, value);
    }

    @Override
    public Decision<V> replace(String key, V expected, V value) {
        return super.replace(key, expected, value);
    }

    @Override
    public CompletionStage<Decision<V>> replaceAsync(String key, V expected, V value) {
        return super.replaceAsync(key, expected, value);
    }

    @Override
    public Map<String, ServedBy> putAll(Map<String, ? extends V> entries) {
        return super.putAll(entries);
    }

    @Override
    public CompletionStage<Map<String, ServedBy>> putAllAsync(Map<String, ? extends V> entries) {
        return super.putAllAsync(entries);
    }

    @Override
    public Map<String, Reading<V>> getAll(Collection<String> keys) {
        return super.getAll(keys);
    }

    @Override
    public CompletionStage<Map<String, Reading<V>>> getAllAsync(Collection<String> keys) {
        return super.getAllAsync(keys);
    }

    @Override
    public Map<String, Outcome<ServedBy>> putEach(Map<String, ? extends V> entries) {
        return super.putEach(entries);
    }

    @Override
    public CompletionStage<Map<String, Outcome<ServedBy>>> putEachAsync(Map<String, ? extends V> entries) {
        return super.putEachAsync(entries);
    }

    @Override
    public Map<String, Outcome<Reading<V>>> getEach(Collection<String> keys) {
        return super.getEach(keys);
    }

    @Override
    public CompletionStage<Map<String, Outcome<Reading<V>>>> getEachAsync(Collection<String> keys) {
        return super.getEachAsync(keys);
    }
}
