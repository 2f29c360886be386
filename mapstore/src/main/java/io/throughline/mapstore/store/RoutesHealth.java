package io.throughline.mapstore.store;

import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.internal.RoutesSource;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardProbe;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the health of a member's shards together with their routes, and notes the unfinished move. Thread-safe. */
public final class RoutesHealth implements RoutesSource {

    /** A member whose check takes ten seconds is not ready, and shards that it does not need must not cause that. */
    private static final Duration WAIT_FOR_UNUSED = Duration.ofSeconds(3);

    private record Look(ShardHealth health, @Nullable MoveState move) {}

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
        return core.liveRoutes().placement().uses(shard, core.config());
    }

    @Override
    public Optional<MoveState> move() {
        return Optional.ofNullable(move);
    }

    /** Checks the shards that are in use one after the other, and the others beside them. */
    public List<ShardHealth> health() {
        List<MemberShard> shards = core.shards();
        Map<MemberShard, CompletableFuture<Look>> unused = shards.stream()
                .filter(shard -> !isInUse(shard.name()))
                .collect(Collectors.toMap(shard -> shard, this::lookBriefly));
        List<ShardHealth> found = new ArrayList<>();
        List<MoveState> moves = new ArrayList<>();
        for (MemberShard shard : shards) {
            CompletableFuture<Look> begun = unused.get(shard);
            Look look = begun == null ? look(shard) : begun.join();
            Optional.ofNullable(look.move()).ifPresent(moves::add);
            if (core.shards().contains(shard)) {
                found.add(look.health());
            }
        }
        move = moves.stream().min(Comparator.comparing(MoveState::silence)).orElse(null);
        return found;
    }

    private CompletableFuture<Look> lookBriefly(MemberShard shard) {
        Look silent = new Look(new ShardHealth(shard.name(), false, "", 0, 0, "it does not answer"), null);
        return CompletableFuture.supplyAsync(() -> look(shard), Daemons.threadPerTask("throughline-health"))
                .completeOnTimeout(silent, WAIT_FOR_UNUSED.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Look look(MemberShard shard) {
        ShardHealth health = ShardProbe.of(shard.pool(), core.config());
        if (version() == 0 || health.primary().isEmpty()) {
            return new Look(health, null);
        }
        try (ShardConnection connection = shard.pool().connect()) {
            return new Look(
                    withRoutes(health, connection.jdbc()),
                    MoveState.read(connection.jdbc()).orElse(null));
        } catch (SQLException failure) {
            return new Look(unwritable(health, "its routes cannot be read: " + failure.getMessage()), null);
        }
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
