package io.throughline.cli.shards;

import io.throughline.admin.FormerPrimaries;
import io.throughline.admin.Inspection;
import io.throughline.cli.shards.NodeState.Role;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.MoveState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks nodes what they are, side by side, so that one that is silent costs its own timeout only. */
public final class NodeProbe {

    private static final int ANSWER_SECONDS = 3;

    private final GridConfig config;
    private final NodeConnections connections;

    public NodeProbe(GridConfig config) {
        this.config = config;
        this.connections = NodeConnections.of(config);
    }

    /** In the order of the nodes. */
    public List<NodeState> ask(List<ShardNode> nodes) {
        Map<String, FormerPrimaries> byShard =
                config.shards().stream().collect(Collectors.toMap(ShardConfig::name, FormerPrimaries::new));
        Function<ShardNode, FormerPrimaries> ofShard = node -> Objects.requireNonNull(byShard.get(node.shard()));
        ExecutorService pool = Executors.newFixedThreadPool(Math.max(1, nodes.size()));
        try {
            List<Future<NodeState>> answers = new ArrayList<>();
            for (ShardNode node : nodes) {
                answers.add(pool.submit(() -> askOne(node, ofShard.apply(node))));
            }
            List<NodeState> states = new ArrayList<>();
            for (Future<NodeState> answer : answers) {
                states.add(answer.get());
            }
            return states.stream()
                    .map(state -> judged(state, ofShard.apply(state.node())))
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the nodes were asked", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a node could not be asked", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    private static NodeState judged(NodeState state, FormerPrimaries formers) {
        return state.role() == Role.PRIMARY
                ? formers.verdictOn(state.node().host())
                        .map(state::asFormerPrimary)
                        .orElse(state)
                : state;
    }

    private NodeState askOne(ShardNode node, FormerPrimaries formers) {
        try (Connection connection = connections.node(node.host(), ANSWER_SECONDS)) {
            formers.read(node.host(), connection);
            if (NodeStatements.role(connection) == Role.STANDBY) {
                return NodeState.standby(
                        node, NodeStatements.streamsAs(connection), NodeStatements.isReadByMembers(connection));
            }
            return NodeState.primary(
                    node,
                    NodeStatements.startedAt(connection),
                    NodeStatements.standbys(connection),
                    Inspection.ofWrites(node.name(), connection, config),
                    MoveState.read(connection).orElse(null));
        } catch (SQLException e) {
            return NodeState.failed(node, e);
        }
    }
}
