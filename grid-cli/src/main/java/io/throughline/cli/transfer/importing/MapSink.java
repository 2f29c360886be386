package io.throughline.cli.transfer.importing;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.access.SharedSets;
import io.throughline.mapstore.row.Lifetime;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Imports into a map through a Hazelcast client. */
record MapSink(
        HazelcastInstance client,
        IMap<Object, Object> map,
        boolean plain,
        @Nullable SharedSets sets) implements Sink {

    static MapSink of(HazelcastInstance client, GridMapConfig config) {
        IMap<Object, Object> map = client.getMap(config.name());
        return new MapSink(client, map, config.isPlain(), sharesMessages(config) ? new SharedSets(client, map) : null);
    }

    /**
     * A bad line makes the others of its message be written again, which the triggers of a user's table would notice. The lines of a plain
     * map and of the locks need other calls than a set.
     */
    static boolean sharesMessages(GridMapConfig map) {
        return !(map.hasUserTable() || map.isPlain() || map.name().equals(LocksMap.NAME));
    }

    @Override
    public CompletionStage<?> write(Object key, Object value) {
        if (sets != null) {
            return sets.set(Serialization.forHazelcast(key), Serialization.forHazelcast(value));
        }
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
