package io.throughline.cli.audit;

import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.RoutesTable;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The shards of a grid; one that can't be read is left out, with the reason. Not thread-safe. */
final class AuditedShards {

    /** What a shard says about its rows. It may have copies of the moving partitions without serving them. */
    private record Standing(Placement placement, Set<Integer> moving) {}

    private final Map<String, Standing> atStart = new HashMap<>();
    private final GridConfig config;
    private final boolean movable;
    private final Map<String, ShardNodes> nodes = new LinkedHashMap<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();
    private final String map;
    private final Routes routes;

    /** @throws CommandFailed if no shard tells whose the partitions are */
    AuditedShards(RunningGrid grid, GridConfig config, String map, AuditConnections connections) {
        this.config = config;
        this.movable = !grid.map(map).hasUserTable();
        for (ShardConfig shard : config.shardsOf(grid.map(map))) {
            nodes.put(shard.name(), connections.of(config, shard));
        }
        this.map = map;
        this.routes = readRoutes();
    }

    private Routes readRoutes() {
        all().forEach(shard -> standingOf(shard).ifPresent(standing -> atStart.put(shard.shard(), standing)));
        if (atStart.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILED, "No shard can be read: " + leftOut + ". './grid status' shows what runs.");
        }
        Placement newest = atStart.values().stream()
                .map(Standing::placement)
                .max(Comparator.comparingLong(Placement::version))
                .orElseThrow();
        for (ShardNodes shard : all()) {
            long version = Objects.requireNonNull(atStart.get(shard.shard()))
                    .placement()
                    .version();
            if (movable && !newest.describes(shard.shard(), version)) {
                leaveOut(
                        shard,
                        new SQLException(
                                "it has version " + version + " of the routes, and the grid has version "
                                        + newest.version(),
                                RoutesTable.NOT_SERVED));
            }
        }
        return new Routes(newest.shardMap(), config.shardsOfUserTables());
    }

    private Optional<Standing> standingOf(ShardNodes shard) {
        try {
            return Optional.of(shard.onPrimary(primary -> new Standing(
                    KnownRoutes.on(primary, config),
                    MoveState.read(primary)
                            .filter(move ->
                                    List.of(move.source(), move.receiver()).contains(shard.shard()))
                            .map(move -> Set.copyOf(move.partitions()))
                            .orElse(Set.of()))));
        } catch (SQLException e) {
            leaveOut(shard, e);
            return Optional.empty();
        }
    }

    /** Tells whether a shard's rows of a partition are the copies or leftovers of a move. Any thread may ask. */
    boolean hasCopies(String shard, int partition) {
        return !ownerOf(partition).equals(shard)
                && Objects.requireNonNull(atStart.get(shard)).moving().contains(partition);
    }

    /** Tells whether the audit has lacked a shard, or a move has begun or switched since it began. Its findings mean nothing then. */
    boolean areOutdated() {
        return movable
                && (!config.shardNames().containsAll(routes.shardMap().shards())
                        || all().stream().anyMatch(this::hasChanged));
    }

    private boolean hasChanged(ShardNodes shard) {
        Standing before = Objects.requireNonNull(atStart.get(shard.shard()));
        return standingOf(shard)
                .filter(now ->
                        !now.placement().changedIn().equals(before.placement().changedIn())
                                || !before.moving().containsAll(now.moving()))
                .isPresent();
    }

    /** From now on. */
    void leaveOut(ShardNodes shard, SQLException reason) {
        leftOut.put(shard.shard(), ServerErrors.explain(reason));
        nodes.remove(shard.shard());
        shard.close();
    }

    /** It stays, with what was compared of it. */
    void cutShort(ShardNodes shard, String reason) {
        leftOut.put(shard.shard(), reason);
    }

    /** Returns the name of the shard that has the audited map's partition. */
    String ownerOf(int partition) {
        return routes.shardOf(map, partition);
    }

    List<ShardNodes> all() {
        return List.copyOf(nodes.values());
    }

    /** Shards and nodes, by their names. */
    Map<String, String> leftOut() {
        Map<String, String> all = new LinkedHashMap<>(leftOut);
        nodes.values().forEach(shard -> all.putAll(shard.leftOut()));
        return all;
    }
}
