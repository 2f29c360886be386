package io.throughline.cli.shards;

import io.throughline.admin.FormerPrimaries;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds a key's row on every node of its shard. */
public final class RowLookup {

    private static final int ANSWER_SECONDS = 5;
    private static final int SHOWN_CHARACTERS = 200;

    private final GridConfig config;
    private final Table table;
    private final KnownRoutes routes;

    public RowLookup(GridConfig config, Table table) {
        this.config = config;
        this.table = table;
        this.routes = new KnownRoutes(config, Duration.ZERO);
    }

    /** A key's row, and the role of the node that has it. */
    public record RowCopy(NodeState.Role role, RowSummary row) {}

    /**
     * What one node has.
     *
     * @param remark why there is no row
     */
    public record Found(Optional<RowCopy> row, String remark) {}

    /**
     * What the nodes of a key's shard have.
     *
     * @param rows by the nodes' names
     */
    public record OnShard(ShardConfig shard, Map<String, Found> rows) {}

    /** Returns the key's row as the primary of its shard has it. */
    public Optional<RowSummary> onPrimary(Object key) {
        return routes.read(table, Set.of(KeyPartition.of(table.keyType(), key, config.partitions())), share -> {
                    try (Connection connection = routes.primary(share, ANSWER_SECONDS)) {
                        return share.read(
                                connection,
                                primary -> table.lookUp(primary, table.keyType().print(key), 0));
                    }
                })
                .get(0);
    }

    public OnShard onAllNodes(int partition, String key, Function<ShardConfig, List<ShardNode>> nodes) {
        Share share = routes.shares(table, Set.of(partition)).get(0);
        ShardConfig shard = routes.shardOf(share)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.FAILED, "The key belongs to " + share.shard() + ", which has been removed."));
        Map<String, Found> rows = new LinkedHashMap<>();
        FormerPrimaries formers = new FormerPrimaries(shard);
        List<ShardNode> asked = nodes.apply(shard);
        for (ShardNode node : asked) {
            try {
                rows.put(node.name(), row(share, node, key, formers));
            } catch (SQLException e) {
                if (Share.hasMoved(e) && routes.follow(share, e)) {
                    return onAllNodes(partition, key, nodes);
                }
                rows.put(node.name(), new Found(Optional.empty(), "can't be read: " + ServerErrors.explain(e)));
            }
        }
        for (ShardNode node : asked) {
            formers.verdictOn(node.host())
                    .ifPresent(verdict -> rows.put(node.name(), new Found(Optional.empty(), verdict)));
        }
        return new OnShard(shard, rows);
    }

    private Found row(Share share, ShardNode node, String key, FormerPrimaries formers) throws SQLException {
        try (Connection connection = routes.connections().node(node.host(), ANSWER_SECONDS)) {
            formers.read(node.host(), connection);
            ShardExpiry.check(connection, table);
            NodeState.Role role = NodeStatements.role(connection);
            Optional<RowCopy> row = share.read(connection, same -> table.lookUp(same, key, SHOWN_CHARACTERS))
                    .map(found -> new RowCopy(role, found));
            return new Found(row, row.isPresent() ? "" : "no row");
        }
    }
}
