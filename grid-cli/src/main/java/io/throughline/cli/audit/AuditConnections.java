package io.throughline.cli.audit;

import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Keeps the connections to the shards from one map's audit to the next, because logins cost more than a small map. Not thread-safe. */
public final class AuditConnections implements AutoCloseable {

    private final RunningGrid grid;
    private final Duration patience;
    private final Map<String, ShardNodes> shards = new HashMap<>();
    private NodeConnections connections;

    /** @param patience for standbys that are down or behind */
    public AuditConnections(RunningGrid grid, Duration patience) {
        this.grid = grid;
        this.patience = patience;
        this.connections = NodeConnections.of(grid.config());
    }

    /** Returns a shard's nodes for one audit, including those that an earlier audit has left out. */
    ShardNodes of(GridConfig config, ShardConfig shard) {
        if (!config.equals(connections.config())) {
            close();
            connections = NodeConnections.of(config);
        }
        ShardNodes nodes = shards.computeIfAbsent(
                shard.name(),
                name -> new ShardNodes(
                        connections,
                        shard,
                        host -> grid.source().node(name, host).name(),
                        patience));
        nodes.beginAnew();
        return nodes;
    }

    @Override
    public void close() {
        shards.values().forEach(ShardNodes::close);
        shards.clear();
    }
}
