package io.throughline.cli.movein;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Lifetime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The writes of a copy. They go through the members like an application's, so listeners and Near Caches hear of them. */
final class GridMap {

    private final IMap<Object, Object> map;
    private final RawEntries entries;
    private final Serialization serialization;
    private final boolean rowsExpire;

    GridMap(HazelcastInstance client, GridMapConfig config) {
        this.map = client.getMap(config.name());
        this.entries = new RawEntries(client, map);
        this.serialization = Serialization.of(client);
        this.rowsExpire = config.rowsExpire();
    }

    /**
     * Leaves a value in place that an application has put meanwhile. Like a read, it renews the idle time of an existing entry.
     *
     * @param ifEqual what it counts as if the key has this value already
     */
    Writes.Write add(Candidate candidate, Tally.Kind ifEqual) {
        SourceMap.Entry entry = candidate.entry();
        return new Writes.Write(entry.key(), () -> {
            serialization.register(candidate.schemas());
            return entries.putIfAbsent(entry.key(), entry.value(), lifetime(candidate))
                    .thenApplyAsync(
                            old -> old.map(value -> value.equals(entry.value()) ? ifEqual : Tally.Kind.DIFFERENT)
                                    .orElse(Tally.Kind.ADDED),
                            Runnable::run);
        });
    }

    Writes.Write overwrite(Candidate candidate) {
        SourceMap.Entry entry = candidate.entry();
        return new Writes.Write(entry.key(), () -> {
            serialization.register(candidate.schemas());
            Lifetime lifetime = lifetime(candidate);
            return map.setAsync(
                            Serialization.forHazelcast(entry.key()),
                            Serialization.forHazelcast(entry.value()),
                            lifetime.ttlMillis(),
                            TimeUnit.MILLISECONDS,
                            lifetime.maxIdleMillis(),
                            TimeUnit.MILLISECONDS)
                    .thenApply(done -> Tally.Kind.OVERWRITTEN);
        });
    }

    Writes.Write delete(Serialized key) {
        return new Writes.Write(
                key, () -> map.deleteAsync(Serialization.forHazelcast(key)).thenApply(done -> Tally.Kind.DELETED));
    }

    /** Where rows do not expire, a call's times would say how long memory holds the entry. */
    private Lifetime lifetime(Candidate candidate) {
        return rowsExpire
                ? candidate.row().end().remaining(Instant.now())
                : new Lifetime(EntryEnd.OF_THE_MAP, EntryEnd.OF_THE_MAP);
    }
}
