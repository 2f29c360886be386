package io.throughline.bench.load.grid;

import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Target;
import io.throughline.client.ResilientKeyedMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A map of a grid, as an application has it that must not wait for a slow member. */
final class ResilientTarget implements Target {

    private final ResilientKeyedMap<Object, Object> map;
    private final KeyForm keys;
    private final ValueForm form;

    ResilientTarget(ResilientKeyedMap<Object, Object> map, KeyForm keys, ValueForm form) {
        this.map = map;
        this.keys = keys;
        this.form = form;
    }

    @Override
    public CompletionStage<?> put(String key, String value) {
        return map.putAsync(keys.key(key), form.entry(value));
    }

    @Override
    public CompletionStage<@Nullable String> get(String key) {
        return map.getAsync(keys.key(key)).thenApply(reading -> {
            Object entry = reading.value();
            return entry == null ? null : form.text(entry);
        });
    }
}
