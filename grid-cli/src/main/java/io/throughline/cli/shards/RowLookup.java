package io.throughline.cli.shards;

import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.source.ShardNode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.direct.KeyPartition;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.table.RowSummary;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a key's row on every node of its shard. */
public final class RowLookup {

    private static final int ANSWER_SECONDS = 5;
    private static final int SHOWN_CHARACTERS = 200;

    private final GridConfig config;
    private final Table table;
    private final NodeConnections connections;

    public RowLookup(GridConfig config, Table table) {
        this.config = config;
        this.table = table;
        this.connections = NodeConnections.of(config);
    }

    /** A key's row, and the role of the node that has it. */
    public record RowCopy(NodeState.Role role, RowSummary row) {}

    /**
     * What one node has.
     *
     * @param remark why there is no row
     */
    public record Found(Optional<RowCopy> row, String remark) {}

    /** As shard_map says, which is the same on every shard. */
    public ShardConfig shardOf(int partition) {
        SQLException failure = null;
        for (ShardConfig shard : config.shards()) {
            try (Connection connection = connections.primary(shard, ANSWER_SECONDS)) {
                return named(Routes.read(connection, config).shardOf(table.map(), partition));
            } catch (SQLException e) {
                failure = e;
            }
        }
        throw new CommandFailed(
                ExitCode.FAILED,
                "No shard tells whose partition " + partition + " is: "
                        + (failure == null ? "there is none" : ServerErrors.explain(failure)),
                failure);
    }

    private ShardConfig named(String name) {
        return config.shards().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.FAILED,
                        "The key belongs to " + name + ", which " + config.file() + " does not list."));
    }

    /** Returns the key's row as the primary of its shard has it. */
    public Optional<RowSummary> onPrimary(Object key) throws SQLException {
        ShardConfig shard = shardOf(KeyPartition.of(table.keyType(), key, config.partitions()));
        try (Connection connection = connections.primary(shard, ANSWER_SECONDS)) {
            return table.lookUp(connection, table.keyType().print(key), 0);
        }
    }

    /** By the node's name. */
    public Map<String, Found> rows(List<ShardNode> nodes, String key) {
        Map<String, Found> rows = new LinkedHashMap<>();
        nodes.forEach(node -> rows.put(node.name(), row(node, key)));
        return rows;
    }

    private Found row(ShardNode node, String key) {
        try (Connection connection = connections.node(node.host(), ANSWER_SECONDS)) {
            ShardExpiry.check(connection, table);
            NodeState.Role role = NodeStatements.role(connection);
            Optional<RowCopy> row =
                    table.lookUp(connection, key, SHOWN_CHARACTERS).map(found -> new RowCopy(role, found));
            return new Found(row, row.isPresent() ? "" : "no row");
        } catch (SQLException e) {
            return new Found(Optional.empty(), "can't be read: " + ServerErrors.explain(e));
        }
    }
}
