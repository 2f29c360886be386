package io.throughline.bench.compare.loader;

import com.hazelcast.map.IMap;
import io.throughline.bench.compare.peers.AsyncMap;
import io.throughline.bench.load.format.KeyForm;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * As {@link HazelcastMap}, for a map with long keys and objects as values.
 *
 * @param objectOf makes the value for a key and a text
 * @param textOf finds the text in a value
 */
record ObjectsMap<V>(
        IMap<Object, V> map, BiFunction<Long, String, V> objectOf, Function<V, String> textOf, ExecutorService waiting)
        implements AsyncMap {

    @Override
    public CompletionStage<?> put(String key, String value) {
        Long id = (Long) KeyForm.LONG.key(key);
        return map.setAsync(id, objectOf.apply(id, value));
    }

    @Override
    public CompletionStage<?> get(String key) {
        return map.getAsync(KeyForm.LONG.key(key))
                .thenApplyAsync(object -> object == null ? null : textOf.apply(object), Runnable::run);
    }

    @Override
    public CompletionStage<?> delete(String key) {
        return map.deleteAsync(KeyForm.LONG.key(key));
    }

    @Override
    public CompletionStage<?> putAll(Map<String, String> entries) {
        Map<Object, V> objects = new HashMap<>();
        entries.forEach((key, value) -> {
            Long id = (Long) KeyForm.LONG.key(key);
            objects.put(id, objectOf.apply(id, value));
        });
        return map.putAllAsync(objects);
    }

    @Override
    public CompletionStage<Map<String, String>> getAll(Set<String> keys) {
        return CompletableFuture.supplyAsync(() -> texts(keys), waiting);
    }

    private Map<String, String> texts(Set<String> keys) {
        Map<Object, String> names = new HashMap<>();
        keys.forEach(key -> names.put(KeyForm.LONG.key(key), key));
        Map<String, String> texts = new HashMap<>();
        map.getAll(names.keySet()).forEach((key, object) -> texts.put(names.get(key), textOf.apply(object)));
        return texts;
    }
}
