package io.throughline.cli.transfer.importing;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.Lifetime;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Imports into a map through a Hazelcast client. */
record MapSink(HazelcastInstance client, IMap<Object, Object> map, boolean plain) implements Sink {

    @Override
    public CompletionStage<?> write(Object key, Object value) {
        // A plain map would give its own times to a write that names none.
        return plain
                ? write(key, value, Lifetime.ENDLESS)
                : map.setAsync(Serialization.forHazelcast(key), Serialization.forHazelcast(value));
    }

    @Override
    public CompletionStage<?> write(Object key, Object value, Lifetime lifetime) {
        return map.setAsync(
                Serialization.forHazelcast(key),
                Serialization.forHazelcast(value),
                lifetime.ttlMillis(),
                TimeUnit.MILLISECONDS,
                lifetime.maxIdleMillis(),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public void register(CompactSchema schema) {
        Serialization.of(client).register(List.of(schema));
    }
}
