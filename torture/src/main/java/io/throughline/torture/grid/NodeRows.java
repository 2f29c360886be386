package io.throughline.torture.grid;

import java.util.Map;
import java.util.Optional;

/**
 * The rows of one node.
 *
 * @param node {@code host:port}
 * @param values by their keys; an empty one is a tombstone
 * @param ends of the rows that have one, in ns since the run began
 */
public record NodeRows(
        String shard, String node, boolean primary, Map<String, Optional<String>> values, Map<String, Long> ends) {

    public NodeRows {
        values = Map.copyOf(values);
        ends = Map.copyOf(ends);
    }

    @Override
    public String toString() {
        return shard + (primary ? " primary " : " standby ") + node;
    }
}
