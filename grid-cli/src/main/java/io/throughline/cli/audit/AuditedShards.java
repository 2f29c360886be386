package io.throughline.cli.audit;

import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Routes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shards of a grid; one that can't be read is left out, with the reason. Not thread-safe. */
final class AuditedShards implements AutoCloseable {

    private final Map<String, ShardNodes> nodes = new LinkedHashMap<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();
    private final String map;
    private final Routes routes;

    /** @throws CommandFailed if no shard tells whose the partitions are */
    AuditedShards(RunningGrid grid, String map, Duration patience) {
        GridConfig config = grid.config();
        NodeConnections connections = NodeConnections.of(config);
        for (ShardConfig shard : config.shardsOf(grid.map(map))) {
            nodes.put(
                    shard.name(),
                    new ShardNodes(
                            connections,
                            shard,
                            host -> grid.source().node(shard.name(), host).name(),
                            patience));
        }
        this.map = map;
        this.routes = readRoutes(config);
    }

    private Routes readRoutes(GridConfig config) {
        Routes read = null;
        for (ShardNodes shard : List.copyOf(nodes.values())) {
            try {
                read = shard.onPrimary(primary -> Routes.read(primary, config));
            } catch (SQLException e) {
                leaveOut(shard, e);
            }
        }
        if (read == null) {
            throw new CommandFailed(
                    ExitCode.FAILED, "No shard can be read: " + leftOut + ". './grid status' shows what runs.");
        }
        return read;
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

    /** Empty where it is left out. */
    Optional<ShardNodes> owner(int partition) {
        return Optional.ofNullable(nodes.get(ownerOf(partition)));
    }

    /** Shards and nodes, by their names. */
    Map<String, String> leftOut() {
        Map<String, String> all = new LinkedHashMap<>(leftOut);
        nodes.values().forEach(shard -> all.putAll(shard.leftOut()));
        return all;
    }

    @Override
    public void close() {
        nodes.values().forEach(ShardNodes::close);
    }
}
