package io.throughline.cli.transfer.importing;

import io.throughline.admin.MissingRowsWriter;
import io.throughline.cli.client.Failure;
import io.throughline.mapstore.compact.CompactSchema;
import io.throughline.mapstore.row.Lifetime;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Writes through the members, and straight to the shard once they have refused a partition as missing. So an ordinary import needs no
 * connection to a shard. Thread-safe.
 */
final class RestoringSink implements Sink {

    private final Sink members;
    private final MissingRowsWriter shards;
    private final Set<Integer> missing = ConcurrentHashMap.newKeySet();

    RestoringSink(Sink members, MissingRowsWriter shards) {
        this.members = members;
        this.shards = shards;
    }

    @Override
    public CompletionStage<?> write(Object key, Object value) {
        return route(key, value, Lifetime.ENDLESS, () -> members.write(key, value));
    }

    @Override
    public CompletionStage<?> write(Object key, Object value, Lifetime lifetime) {
        return route(key, value, lifetime, () -> members.write(key, value, lifetime));
    }

    private CompletionStage<?> route(
            Object key, Object value, Lifetime lifetime, Supplier<CompletionStage<?>> throughMembers) {
        // A composed stage would wrap the error.
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        if (!missing.isEmpty() && missing.contains(shards.partitionOf(key))) {
            shards.write(key, value, lifetime, written);
            return written;
        }
        throughMembers.get().whenComplete((nothing, error) -> {
            if (error == null) {
                written.complete(true);
            } else if (Failure.of(error).isOfMissingPartition()) {
                missing.add(shards.partitionOf(key));
                shards.write(key, value, lifetime, written);
            } else {
                written.completeExceptionally(error);
            }
        });
        return written;
    }

    @Override
    public void register(CompactSchema schema) {
        members.register(schema);
    }
}
