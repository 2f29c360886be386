package io.throughline.cli.transfer;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Imports into a map through a Hazelcast client. */
record MapSink(HazelcastInstance client, IMap<Object, Object> map) implements Sink {

    @Override
    public CompletionStage<?> write(Object key, Object value) {
        return map.setAsync(Serialization.forHazelcast(key), Serialization.forHazelcast(value));
    }

    @Override
    public CompletionStage<?> write(Object key, Object value, Duration timeToLive) {
        return map.setAsync(
                Serialization.forHazelcast(key),
                Serialization.forHazelcast(value),
                TimeUnit.MILLISECONDS.convert(timeToLive),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void register(CompactSchema schema) {
        Serialization.of(client).register(List.of(schema));
    }
}
