package io.throughline.mapstore.store;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads a map's rows while nobody waits for them. Thread-safe. */
public record BackgroundLoads(MapWiring map) {

    /**
     * Queues a load, and does not wait.
     *
     * @param answer is given the value, which is null if there is no row, or else the failure
     * @return false if so many loads wait that this one is left out. There is no answer then.
     */
    public boolean read(Object key, BiConsumer<@Nullable Object, @Nullable Throwable> answer) {
        RowAddress row;
        try {
            row = map.address(Verb.LOAD, key);
        } catch (RefusedException onlyInMemory) {
            return false;
        }
        CompletableFuture<@Nullable Object> column = new CompletableFuture<>();
        PendingLoad load = new PendingLoad(row, map.readTimeout(), column);
        var unused = column.thenApply(found -> found == null ? null : EndingValue.wrap(map.value(row, found), load))
                .whenComplete(answer);
        return map.lanesOf(row.partition()).submitInBackground(load);
    }
}
