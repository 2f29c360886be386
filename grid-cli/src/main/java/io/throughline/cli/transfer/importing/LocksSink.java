package io.throughline.cli.transfer.importing;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.hazelcast.locks.LockEntries;
import io.throughline.mapstore.row.Lifetime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Imports into the map of locks and counters, without taking a lock from its holder. Thread-safe. */
final class LocksSink implements Sink {

    private final IMap<String, String> map;
    private final Sink others;

    LocksSink(HazelcastInstance client, Sink others) {
        this.map = client.getMap(LocksMap.NAME);
        this.others = others;
    }

    @Override
    public CompletionStage<?> write(Object key, Object value) {
        String name = EntryDecoder.textOf(key);
        if (!LockEntries.isLock(name)) {
            return others.write(key, value);
        }
        // A composed stage would wrap the error. The conditional calls have no asynchronous form.
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        Daemons.start("import-lock", () -> {
            try {
                writeLock(name, (String) value);
                written.complete(true);
            } catch (RuntimeException | Error failure) {
                written.completeExceptionally(failure);
            }
        });
        return written;
    }

    private void writeLock(String key, String imported) {
        String present = map.putIfAbsent(key, imported);
        while (present != null && !map.replace(key, present, LockEntries.afterImport(present, imported))) {
            present = map.putIfAbsent(key, imported);
        }
    }

    @Override
    public CompletionStage<?> write(Object key, Object value, Lifetime lifetime) {
        return others.write(key, value, lifetime);
    }

    @Override
    public void register(CompactSchema schema) {
        others.register(schema);
    }
}
