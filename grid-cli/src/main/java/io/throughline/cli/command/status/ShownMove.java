package io.throughline.cli.command.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.shards.NodeState;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An unfinished move, as {@code status} and {@code shards} show it. */
public record ShownMove(MoveState state) {

    /** Every primary records the move, and the latest record counts. */
    public static Optional<ShownMove> among(List<NodeState> nodes) {
        return nodes.stream()
                .flatMap(node -> Stream.ofNullable(node.move()))
                .min(Comparator.comparing(MoveState::silence))
                .map(ShownMove::new);
    }

    public static String word(MoveState.Phase phase) {
        return phase.name().toLowerCase(Locale.ROOT);
    }

    public static String route(List<Integer> partitions, String source, String receiver) {
        return partitions.size() + (partitions.size() == 1 ? " partition" : " partitions") + " from " + source + " to "
                + receiver;
    }

    public ObjectNode toJson() {
        return Json.object()
                .put("source", state.source())
                .put("receiver", state.receiver())
                .put("partitions", state.partitions().size())
                .put("phase", word(state.phase()))
                .put("rowsDone", state.rowsDone())
                .put("rowsExpected", state.rowsExpected())
                .put("abandoned", state.isAbandoned());
    }

    @Override
    public String toString() {
        return String.format(
                        Locale.ROOT,
                        "%s, %s, %,d of about %,d rows.",
                        route(state.partitions(), state.source(), state.receiver()),
                        word(state.phase()),
                        state.rowsDone(),
                        state.rowsExpected())
                + (state.isAbandoned()
                        ? " Its command has stopped. Run that again, or run './grid shards cancel'."
                        : "");
    }
}
