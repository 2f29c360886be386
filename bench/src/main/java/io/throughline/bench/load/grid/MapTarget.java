package io.throughline.bench.load.grid;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.bench.load.format.KeyForm;
import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Answer;
import io.throughline.bench.load.generator.Target;
import java.util.concurrent.CompletionStage;

/**
 * A map of a grid. Puts go through one client and gets through another, since a put is promised to the next get of any
 * client.
 */
public final class MapTarget implements Target {

    private final IMap<Object, Object> written;
    private final IMap<Object, Object> read;
    private final KeyForm keys;
    private final ValueForm form;

    public MapTarget(HazelcastInstance writer, HazelcastInstance reader, String map, KeyForm keys, ValueForm form) {
        this.written = writer.getMap(map);
        this.read = reader.getMap(map);
        this.keys = keys;
        this.form = form;
    }

    @Override
    public CompletionStage<Answer> put(String key, String value) {
        return written.setAsync(keys.key(key), form.entry(value))
                .thenApplyAsync(nothing -> new Answer(null, false), Runnable::run);
    }

    @Override
    public CompletionStage<Answer> get(String key) {
        return read.getAsync(keys.key(key))
                .thenApplyAsync(entry -> new Answer(entry == null ? null : form.text(entry), false), Runnable::run);
    }
}
