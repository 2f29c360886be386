package io.throughline.cli.movein;

import io.throughline.cli.movein.Tally.Kind;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.table.RowDigest;
import io.throughline.mapstore.table.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies and compares one map. Both walk through the source and look each key up in the grid, and then do the reverse. So neither holds
 * more than a batch, and a second run needs no checkpoint.
 *
 * @param progress is told how many entries of either side were looked at
 */
record MapMove(SourceCluster source, GridRows rows, Table table, MoveIn.Options options, IntConsumer progress) {

    Tally copy(GridMap grid) {
        Tally tally = new Tally();
        Writes writes = new Writes(options.inFlight(), options.retryFor());
        walkSource(
                tally,
                (batch, stored) -> writes.run(
                        batch.stream()
                                .flatMap(entry -> write(grid, entry, stored.get(entry.key()), tally).stream())
                                .toList(),
                        tally));
        if (options.delete()) {
            walkGrid(onlyInGrid -> writes.run(
                    onlyInGrid.stream().map(key -> grid.delete(serialized(key))).toList(), tally));
        }
        return tally;
    }

    private Optional<Writes.Write> write(GridMap grid, Candidate entry, @Nullable RowDigest stored, Tally tally) {
        Kind kind;
        if (entry.row().end().hasPassed(Instant.now())) {
            kind = Kind.EXPIRED;
        } else if (stored == null) {
            return Optional.of(grid.add(entry, Kind.ADDED));
        } else if (Likeness.difference(entry.row(), stored).isPresent()) {
            if (options.overwrite()) {
                return Optional.of(grid.overwrite(entry));
            }
            kind = Kind.DIFFERENT;
        } else if (Likeness.needsRenewal(entry.row().end(), stored.end())) {
            return Optional.of(grid.add(entry, Kind.EQUAL));
        } else {
            kind = Kind.EQUAL;
        }
        tally.add(kind, entry.entry().key(), "");
        return Optional.empty();
    }

    Tally compare() {
        Tally tally = new Tally();
        walkSource(tally, (batch, stored) -> batch.forEach(entry -> compare(entry, stored.get(entry.key()), tally)));
        walkGrid(onlyInGrid -> rows.digests(table, onlyInGrid)
                .forEach((key, row) -> tally.add(
                        row.end().hasPassed(Instant.now().plus(Likeness.LATE)) ? Kind.EXPIRED : Kind.ONLY_IN_GRID,
                        serialized(key),
                        "")));
        return tally;
    }

    private static void compare(Candidate entry, @Nullable RowDigest stored, Tally tally) {
        Serialized key = entry.entry().key();
        if (stored == null) {
            tally.add(
                    entry.row().end().hasPassed(Instant.now().plus(Likeness.EARLY)) ? Kind.EXPIRED : Kind.MISSING,
                    key,
                    "");
        } else {
            Optional<String> difference = Likeness.difference(entry.row(), stored);
            tally.add(difference.isPresent() ? Kind.DIFFERENT : Kind.EQUAL, key, difference.orElse(""));
        }
    }

    private void walkSource(Tally tally, BiConsumer<List<Candidate>, Map<Key, RowDigest>> batches) {
        source.map(table.config()).readAll(entries -> {
            List<Candidate> batch = new ArrayList<>();
            for (SourceMap.Entry entry : entries) {
                try {
                    batch.add(Candidate.of(
                            entry, options.ignoreExpiry() ? EntryEnd.NEVER : entry.end(), table, source.schemas()));
                } catch (IllegalArgumentException e) {
                    tally.add(Kind.REFUSED, entry.key(), String.valueOf(e.getMessage()));
                }
            }
            batches.accept(
                    batch,
                    rows.digests(table, batch.stream().map(Candidate::key).toList()));
            progress.accept(entries.size());
        });
    }

    /** Finds the keys that only the grid has. It asks for views, because containsKey would renew idle times. */
    private void walkGrid(Consumer<List<Key>> onlyInGrid) {
        if (source.hasStore(table.map())) {
            return; // A key that the source's memory lacks may still be in its store.
        }
        SourceMap map = source.map(table.config());
        rows.readKeys(table, page -> {
            Map<Serialized, Key> absent = new HashMap<>();
            page.forEach(key -> absent.put(serialized(key), key));
            map.read(List.copyOf(absent.keySet()), found -> found.forEach(entry -> absent.remove(entry.key())));
            onlyInGrid.accept(List.copyOf(absent.values()));
            progress.accept(page.size());
        });
    }

    private static Serialized serialized(Key key) {
        return PlainObjects.serialize(key.toObject());
    }
}
