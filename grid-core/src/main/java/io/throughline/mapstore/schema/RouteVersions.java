package io.throughline.mapstore.schema;

import io.throughline.mapstore.routing.Placement;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Compares the versions of the routes that the shards have (docs/internals/moves.md). It does no input or output.
 *
 * @param records by the shards' names
 */
public record RouteVersions(Map<String, GridRecord> records, Placement newest) {

    /** Returns why these shards cannot serve together. An unfinished publication is no fault, because members finish it. */
    public List<String> faults(Path file) {
        return faults(file, LostShards.NONE);
    }

    List<String> faults(Path file, LostShards lost) {
        List<String> faults = new ArrayList<>();
        records.forEach((shard, record) -> {
            if (newest.has(shard) && isRestored(shard, record)) {
                faults.add(
                        shard + " has " + (record.version() == newest.version() ? "another " : "") + "version "
                                + record.version() + " of the routes and the grid has version " + newest.version()
                                + ", so it was restored from before a move. Restore it to a later point, or see \"A backup from before a move\" in docs/operations/backup.md");
            }
        });
        Set<String> needed = new HashSet<>(newest.shardMap().shards());
        // A shard may have gained partitions since it was found lost.
        needed.removeIf(shard -> lost.names().contains(shard)
                && newest.shardMap().partitionsOf(shard).isEmpty());
        if (!records.keySet().equals(needed)) {
            faults.add("the grid has the shards " + newest.shardMap().shards() + ", and not " + records.keySet()
                    + ". Correct " + file + ", or run './grid shards add' for a new shard");
        }
        return faults;
    }

    public boolean isRestored(String shard, GridRecord record) {
        if (record.version() == newest.version()) {
            return !isNewest(record.routes());
        }
        // A restored shard may have removed a lost one, which has come back with the later routes.
        Placement own = record.routes();
        return (own != null && !newest.removed().containsAll(own.removed()))
                || newest.findsRestored(shard, record.version(), record.prepared());
    }

    private boolean isNewest(@Nullable Placement version) {
        return version != null && version.id().equals(newest.id());
    }

    /** A version is known to be durable once a shard has it that did not decide it. The version before it always is. */
    Placement durable() {
        if (records.entrySet().stream()
                .anyMatch(shard -> !shard.getKey().equals(newest.decidedBy())
                        && isNewest(shard.getValue().routes()))) {
            return newest;
        }
        if (newest.changedIn().containsValue(newest.version())) {
            // The receiver of a move has the version before. Only a caller that has not asked all shards finds none.
            return GridRecord.newest(records.values().stream()
                            .filter(record -> record.version() < newest.version())
                            .toList())
                    .orElse(newest);
        }
        // A shard was added or removed, so the version before had each partition in the same place. No shard may be
        // left that has that version.
        return new Placement(
                newest.version() - 1,
                new UUID(0, 0),
                newest.decidedBy(),
                newest.shards(),
                newest.shardMap(),
                newest.changedIn(),
                newest.removed(),
                newest.leaders());
    }
}
