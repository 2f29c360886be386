package io.throughline.mapstore.admin;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.StoredRow;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardLook;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.ShardProbe;
import io.throughline.mapstore.shard.StandbyAddresses;
import io.throughline.mapstore.table.MemberTables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The queries that a member's health checks and console send to the shards. {@link io.throughline.mapstore.Throughline} offers and
 * documents them. Thread-safe.
 */
public final class ShardQueries {

    private static final int SHOWN_CHARACTERS = 1_000;

    private final GridConfig config;
    private final MemberTables tables;
    private final List<ShardPool> pools;
    private final StandbyAddresses standbyAddresses;

    /** @param pools one for each shard, in the order of the configuration */
    public ShardQueries(MemberTables tables, List<ShardPool> pools, ShardConnections connections) {
        this.config = tables.config();
        this.tables = tables;
        this.pools = pools;
        this.standbyAddresses = new StandbyAddresses(connections);
    }

    public List<ShardHealth> health() {
        return pools.stream().map(pool -> ShardProbe.of(pool, config)).toList();
    }

    public ShardReport report(String shard) throws SQLException {
        ShardPool pool = poolOf(shard);
        return ShardLook.of(config.shards().get(pools.indexOf(pool)), pool, standbyAddresses);
    }

    public Optional<StoredRow> row(String shard, String map, String key, boolean withValue) throws SQLException {
        GridMapConfig mapConfig = config.map(map).orElseThrow(() -> new IllegalArgumentException(config.missing(map)));
        try (ShardConnection connection = poolOf(shard).connect()) {
            return tables.of(mapConfig)
                    .lookUp(connection.jdbc(), key, withValue ? SHOWN_CHARACTERS : 0)
                    .map(row ->
                            new StoredRow(row.removed() || row.expired(), row.bytes(), row.writtenAt(), row.value()));
        }
    }

    private ShardPool poolOf(String shard) {
        return pools.stream()
                .filter(pool -> pool.shard().equals(shard))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no shard " + shard));
    }
}
