package io.throughline.admin.move;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.Placement;
import java.util.List;

/** Partitions that change their shard together. The rows and bytes are those at the time of the plan. */
public record Move(String source, String receiver, List<Integer> partitions, long rows, long bytes) {

    public Move {
        partitions = partitions.stream().sorted().distinct().toList();
    }

    boolean isRecordedAs(MoveState state) {
        return source.equals(state.source())
                && receiver.equals(state.receiver())
                && partitions.equals(state.partitions());
    }

    boolean isDecidedIn(Placement placement) {
        return placement.shardMap().partitionsOf(receiver).containsAll(partitions);
    }

    /** Returns the SQL condition for the rows that move. PostgreSQL hashes the list only if it has the column's type. */
    String condition() {
        return partitions.stream().map(String::valueOf).collect(joining(",", "partition = ANY ('{", "}'::smallint[])"));
    }
}
