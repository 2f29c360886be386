package io.throughline.mapstore.store;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.batch.PendingLoad;
import io.throughline.mapstore.hazelcast.feature.RefreshAhead;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads a map's rows while nobody waits for them. Thread-safe. */
record BackgroundLoads(MapWiring map) implements RefreshAhead.Rows {

    @Override
    public boolean read(Object key, BiConsumer<@Nullable Object, @Nullable Throwable> answer) {
        RowAddress row;
        try {
            row = map.address(Verb.LOAD, key);
        } catch (RefusedException onlyInMemory) {
            return false;
        }
        CompletableFuture<@Nullable Object> column = new CompletableFuture<>();
        PendingLoad load = new PendingLoad(row, map.readTimeout(), column);
        var unused = column.thenApply(
                        found -> found == null ? null : EndingValue.wrap(map.value(row, found), load.end()))
                .whenComplete(answer);
        return map.lanesOf(row.partition()).submitInBackground(load);
    }
}
