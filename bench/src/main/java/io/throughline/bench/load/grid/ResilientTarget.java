package io.throughline.bench.load.grid;

import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Answer;
import io.throughline.bench.load.generator.Target;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.client.ServedBy;
import java.util.concurrent.CompletionStage;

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
    public CompletionStage<Answer> put(String key, String value) {
        return map.putAsync(keys.key(key), form.entry(value))
                .thenApply(servedBy -> new Answer(null, servedBy == ServedBy.SHARD));
    }

    @Override
    public CompletionStage<Answer> get(String key) {
        return map.getAsync(keys.key(key)).thenApply(reading -> {
            Object entry = reading.value();
            return new Answer(entry == null ? null : form.text(entry), reading.servedBy() == ServedBy.SHARD);
        });
    }

    @Override
    public boolean canGoDirect() {
        return true;
    }
}
