package io.throughline.mapstore.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.config.ConnectionsConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.shard.SchemaVersion;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.ShardPrimary;
import io.throughline.mapstore.table.ChangeNotes;

/**
 * A member's connections to one shard. They exist before the member starts, because health checks use them too.
 *
 * @param primary through which the pool connects. Other connections use it too, because it knows which host has been replaced.
 */
public record ShardAccess(ShardConfig config, ShardConnections connections, ShardPrimary primary, ShardPool pool) {

    public static ShardAccess open(
            ShardConfig shard, ConnectionsConfig limits, ShardConnections connections, MeterRegistry meters) {
        ShardPrimary primary = connections.primaryOf(shard);
        ShardPool pool = new ShardPool(
                shard.name(),
                SchemaVersion.requiredOf(primary.evenIfReadOnly(), shard.name()),
                limits.poolSize(),
                limits.poolSize(),
                limits.connectTimeout(),
                meters,
                ChangeNotes.OF_MEMBER);
        return new ShardAccess(shard, connections, primary, pool);
    }
}
