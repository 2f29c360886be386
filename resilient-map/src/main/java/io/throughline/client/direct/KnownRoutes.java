package io.throughline.client.direct;

import io.throughline.mapstore.routing.Placement;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which routes a client believes, from what the shards have said. For one thread at a time.
 *
 * <p>A client cannot make a decision durable as a member does. So it believes a version that only the deciding shard has shown for just
 * as long as that shard shows it. Other shards get only durable versions, and the client never goes back behind one of those.
 */
final class KnownRoutes {

    private final Map<String, Placement> byDecider = new HashMap<>();
    private @Nullable Placement durable;

    /** Takes a shard's own routes. The answers of one shard must come in their order. */
    void hear(String shard, Placement found) {
        if (found.decidedBy().equals(shard)) {
            byDecider.put(shard, found);
            return;
        }
        byDecider.remove(shard);
        if (durable == null || found.version() > durable.version()) {
            durable = found;
        }
    }

    /** Something must have been heard before. */
    Placement newest() {
        return Stream.concat(Stream.ofNullable(durable), byDecider.values().stream())
                .reduce((best, other) -> other.version() > best.version() ? other : best)
                .orElseThrow();
    }

    /** Returns the last durable version in which the shard gained or lost partitions, or 0. */
    long lastMoveOf(String shard) {
        return durable == null ? 0 : durable.changedIn().getOrDefault(shard, 0L);
    }
}
