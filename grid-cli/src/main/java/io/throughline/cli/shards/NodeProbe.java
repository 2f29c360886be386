package io.throughline.cli.shards;

import io.throughline.admin.Inspection;
import io.throughline.cli.shards.NodeState.Role;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.MoveState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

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
        ExecutorService pool = Executors.newFixedThreadPool(Math.max(1, nodes.size()));
        try {
            List<Future<NodeState>> answers = new ArrayList<>();
            for (ShardNode node : nodes) {
                answers.add(pool.submit(() -> askOne(node)));
            }
            List<NodeState> states = new ArrayList<>();
            for (Future<NodeState> answer : answers) {
                states.add(answer.get());
            }
            return states;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the nodes were asked", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a node could not be asked", e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    private NodeState askOne(ShardNode node) {
        try (Connection connection = connections.node(node.host(), ANSWER_SECONDS)) {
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
