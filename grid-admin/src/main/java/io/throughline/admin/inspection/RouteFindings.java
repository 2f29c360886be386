package io.throughline.admin.inspection;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What {@code doctor} says about a grid that has routes. */
final class RouteFindings {

    private static final String CHECK = "shards";

    private RouteFindings() {}

    static List<Finding> ofFile(GridConfig file, Placement newest) {
        List<String> edits = new ArrayList<>();
        newest.shards().stream()
                .filter(shard -> !file.shardNames().contains(shard.name()))
                .forEach(shard -> edits.add("add " + shard.name() + " with the hosts " + shard.hosts()));
        file.shardNames().stream().filter(newest.removed()::contains).forEach(shard -> edits.add("remove " + shard));
        if (!file.resharding()) {
            edits.add("add 'resharding: true'");
        }
        return edits.isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Finding.Level.WARNING,
                        file.file().toString(),
                        CHECK,
                        "is out of date, and works only while one of its shards is in the grid. In every copy, "
                                + String.join("; ", edits)));
    }

    static Finding unfinishedEnable() {
        return new Finding(
                Finding.Level.WARNING,
                "shards",
                CHECK,
                "no partition can move, because './grid shards enable' has not run to its end. Run it again");
    }

    static Finding of(MoveState move) {
        String what = "the move of " + move.partitions().size() + " partitions from " + move.source() + " to "
                + move.receiver();
        return move.isAbandoned()
                ? new Finding(
                        Finding.Level.WARNING,
                        "shards",
                        CHECK,
                        what + " is unfinished, and its mover has been silent for "
                                + move.silence().toSeconds()
                                + " s. No row is lost, but the copied rows take space. Run the same './grid shards rebalance' or 'drain' again")
                : new Finding(
                        Finding.Level.FINE,
                        "shards",
                        CHECK,
                        what + " is under way (" + move.phase().name().toLowerCase(Locale.ROOT) + ", " + move.rowsDone()
                                + " of about " + move.rowsExpected() + " rows)");
    }
}
