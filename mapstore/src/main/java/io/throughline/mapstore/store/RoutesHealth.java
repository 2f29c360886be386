package io.throughline.mapstore.store;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.internal.RoutesSource;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the health of a member's shards together with their routes, and notes the unfinished move. Thread-safe. */
public final class RoutesHealth implements RoutesSource {

    private final MemberCore core;
    private volatile @Nullable MoveState move;

    private RoutesHealth(MemberCore core) {
        this.core = core;
    }

    public static RoutesHealth provide(MemberCore core) {
        RoutesHealth source = new RoutesHealth(core);
        core.member().hazelcast().getUserContext().put(KEY, source);
        return source;
    }

    @Override
    public long version() {
        return core.liveRoutes().placement().version();
    }

    @Override
    public int partitionsOn(String shard) {
        Placement now = core.liveRoutes().placement();
        return now.has(shard) ? now.shardMap().partitionsOf(shard).size() : 0;
    }

    @Override
    public boolean isInUse(String shard) {
        return partitionsOn(shard) > 0 || core.config().shardsOfUserTables().containsValue(shard);
    }

    @Override
    public Optional<MoveState> move() {
        return Optional.ofNullable(move);
    }

    /** Checks the shards one after the other. */
    public List<ShardHealth> health() {
        List<ShardHealth> found = new ArrayList<>();
        List<MoveState> moves = new ArrayList<>();
        for (MemberShard shard : core.shards()) {
            ShardHealth health = ShardProbe.of(shard.pool(), core.config());
            if (version() > 0 && !health.primary().isEmpty()) {
                try (ShardConnection connection = shard.pool().connect()) {
                    health = withRoutes(health, connection.jdbc());
                    MoveState.read(connection.jdbc()).ifPresent(moves::add);
                } catch (SQLException failure) {
                    health = unwritable(health, "its routes cannot be read: " + failure.getMessage());
                }
            }
            if (core.shards().contains(shard)) {
                found.add(health);
            }
        }
        move = moves.stream().min(Comparator.comparing(MoveState::silence)).orElse(null);
        return found;
    }

    private ShardHealth withRoutes(ShardHealth health, Connection connection) throws SQLException {
        Placement known = core.liveRoutes().placement();
        Placement prepared = RoutesTable.readPrepared(connection).orElse(null);
        long version = RoutesTable.read(connection).map(Placement::version).orElse(0L);
        return !known.findsRestored(health.shard(), version, prepared)
                ? health
                : unwritable(
                        health,
                        "it has version " + version + " of the routes and the grid has version " + known.version()
                                + ", so it was restored from before its last move. Restore it to a later time (docs/operations/backup.md)");
    }

    private static ShardHealth unwritable(ShardHealth health, String reason) {
        return new ShardHealth(
                health.shard(),
                false,
                health.primary(),
                health.synchronousStandbys(),
                health.streamingStandbys(),
                reason);
    }
}
