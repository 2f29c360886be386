package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.internal.serialization.Data;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The writes that move the ends of one partition's rows after reads of entries with a max-idle time. A read does not wait for its renewal.
 * If the old end is near, the key's next operations wait instead ({@link RenewalWait}). Only the partition's thread uses it.
 */
final class OpenRenewals {

    /** @param end when the row ends without this renewal */
    private record Renewal(CompletableFuture<?> written, long end) {}

    private final Function<Data, CompletableFuture<?>> renew;
    private final Map<Data, Renewal> open = new HashMap<>();

    OpenRenewals(Function<Data, CompletableFuture<?>> renew) {
        this.renew = renew;
    }

    /** @param times null if the copy has left memory already */
    void used(Data key, CopyExpiry.@Nullable Times times, long now) {
        long end = times == null ? now : times.rowEnd();
        if (times == null || times.renewsRow(now)) {
            open.merge(
                    key,
                    new Renewal(renew.apply(key), end),
                    (earlier, next) -> earlier.written().isDone()
                            ? next
                            : new Renewal(next.written(), Math.min(end, earlier.end())));
        }
    }

    boolean isOpen(Data key) {
        Renewal renewal = open.get(key);
        return renewal != null && !renewal.written().isDone();
    }

    Map<Data, CompletableFuture<?>> dueBy(long time) {
        if (open.isEmpty()) {
            return Map.of();
        }
        open.values().removeIf(renewal -> renewal.written().isDone());
        Map<Data, CompletableFuture<?>> due = new HashMap<>();
        open.forEach((key, renewal) -> {
            if (renewal.end() <= time) {
                due.put(key, renewal.written());
            }
        });
        return due;
    }
}
