package io.throughline.bench.load.proof;

import io.throughline.mapstore.config.Durability;
import java.util.List;
import java.util.Map;

/**
 * A shard's part of the proof.
 *
 * @param nodes those that were compared, the primary first
 * @param notCompared {@code host:port} to the reason
 * @param durability of the grid
 */
public record ShardResult(
        String shard, List<NodeResult> nodes, Map<String, String> notCompared, Durability durability) {

    public ShardResult {
        nodes = List.copyOf(nodes);
        notCompared = Map.copyOf(notCompared);
    }

    /** The primary, and a standby where the grid promises one: fewer copies would prove nothing about losing a machine. */
    public boolean conclusive() {
        return nodes.stream().anyMatch(NodeResult::primary)
                && (durability != Durability.STANDBYS || nodes.stream().anyMatch(node -> !node.primary()));
    }

    public long wrongRows() {
        return nodes.stream().mapToLong(NodeResult::wrongRows).sum();
    }
}
