package io.throughline.mapstore.admin;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.ShardReport;
import io.throughline.mapstore.internal.StoredRow;
import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.BaseBackups;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardLook;
import io.throughline.mapstore.shard.ShardProbe;
import io.throughline.mapstore.shard.StandbyAddresses;
import io.throughline.mapstore.store.ConnectedShards;
import io.throughline.mapstore.store.ShardAccess;
import io.throughline.mapstore.table.open.MemberTables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The queries that a member's health checks and console send to the shards. {@link io.throughline.mapstore.Throughline} offers and
 * documents them. Thread-safe.
 */
public final class ShardQueries {

    private static final int SHOWN_CHARACTERS = 1_000;

    /** A member notices new routes within two seconds. */
    private static final Duration ROUTES_AWAITED = Duration.ofSeconds(4);

    private final GridConfig config;
    private final MemberTables tables;
    private final ConnectedShards shards;
    private final StandbyAddresses standbyAddresses;
    private final BaseBackups backups = new BaseBackups();

    public ShardQueries(MemberTables tables, ConnectedShards shards) {
        this.config = tables.config();
        this.tables = tables;
        this.shards = shards;
        this.standbyAddresses = new StandbyAddresses(shards.connections());
    }

    public List<ShardHealth> health() {
        return shards.pools().stream().map(pool -> ShardProbe.of(pool, config)).toList();
    }

    public ShardReport report(String shard) throws SQLException {
        ShardAccess access = accessTo(shard);
        return ShardLook.of(access.config(), access.pool(), standbyAddresses, backups, config.durability());
    }

    public Optional<StoredRow> row(LiveRoutes routes, int partition, String map, String key, boolean withValue)
            throws SQLException {
        GridMapConfig mapConfig = config.map(map).orElseThrow(() -> new IllegalArgumentException(config.missing(map)));
        Deadline deadline = Deadline.after(ROUTES_AWAITED);
        for (Backoff backoff = new Backoff(); ; backoff.pause()) {
            Share share =
                    Share.of(routes.placement(), mapConfig, Set.of(partition)).get(0);
            try (ShardConnection connection = accessTo(share.shard()).pool().connect()) {
                return share.read(
                                connection.jdbc(),
                                jdbc -> tables.of(mapConfig).lookUp(jdbc, key, withValue ? SHOWN_CHARACTERS : 0))
                        .map(row -> new StoredRow(
                                row.removed() || row.expired(), row.bytes(), row.writtenAt(), row.value()));
            } catch (SQLException failure) {
                if (!Share.hasMoved(failure) || deadline.hasPassed()) {
                    throw failure;
                }
            }
        }
    }

    private ShardAccess accessTo(String shard) {
        return shards.all().stream()
                .filter(access -> access.config().name().equals(shard))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no shard " + shard));
    }
}
