package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.table.ClearMarks;
import io.throughline.mapstore.table.IntentRows;
import io.throughline.mapstore.table.IntentRows.Row;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.entries.EntriesTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a Spring cache asks of the shards beside its writes of rows. All calls block. Thread-safe. */
final class CacheShards {

    private static final int KEYS_A_PAGE = 500;

    private interface Work {
        void on(DirectShard shard) throws SQLException;
    }

    private final ClientShards shards;
    private final Duration timeout;

    CacheShards(ClientShards shards, Duration timeout) {
        this.shards = shards;
        this.timeout = timeout;
    }

    List<String> names() {
        return shards.all().stream().map(DirectShard::name).toList();
    }

    /** Writes some intents and deletes others, in one durable commit. */
    void writeIntents(String shard, List<Row> written, List<UUID> deleted) throws SQLException {
        named(shard).writeDurably(IntentRows.TABLE, IntentRows.delete(deleted).then(IntentRows.write(written)));
    }

    /** @param caches returns null for a map that is no cache of this application */
    List<Row> claimOverdue(String shard, Function<String, @Nullable DirectMap> caches) throws SQLException {
        DirectShard asked = named(shard);
        asked.readClock();
        List<Row> claimed = new ArrayList<>();
        for (String map : asked.ask(IntentRows::mapsWithOverdue)) {
            DirectMap cache = caches.apply(map);
            if (cache != null) {
                claimed.addAll(asked.ask(connection -> IntentRows.claim(connection, cache.table())));
            }
        }
        return claimed;
    }

    private DirectShard named(String name) throws SQLException {
        return shards.all().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new SQLException(name + " has been removed from the grid"));
    }

    /** Returns false if the shard fails. */
    boolean isUnchanged(DirectMap map, Object key, long readNanos) {
        RowAddress row = map.address(Verb.LOAD, key);
        DirectShard shard = shards.of(map.table().map(), row.partition());
        try {
            return shard.ask(connection ->
                    ((EntriesTable) map.table()).isUnchanged(connection, row.key(), shard.timeOf(readNanos)));
        } catch (SQLException _) {
            return false;
        }
    }

    /** @throws RefusedException if a shard cannot store the mark */
    void markCleared(DirectMap map) {
        onAll(map, shard -> {
            shard.writeDurably(ClearMarks.TABLE, ClearMarks.set(map.table()));
            // What this process reads from now on must count as later than the mark.
            shard.readClock();
        });
    }

    /** Passes on the keys of all entries, page by page. A key may come twice. */
    void forAllKeys(DirectMap map, Consumer<List<Key>> receiver) {
        EntriesTable table = (EntriesTable) map.table();
        onAll(map, shard -> {
            List<Key> page = List.of();
            do {
                Key last = page.isEmpty() ? null : page.getLast();
                page = shard.ask(connection -> table.keysAfter(connection, last, KEYS_A_PAGE));
                receiver.accept(page);
            } while (page.size() == KEYS_A_PAGE);
        });
    }

    /** Starts again if a partition has moved meanwhile, or before this client knew, because it may have gone to a new shard. */
    private void onAll(DirectMap map, Work work) {
        long routes;
        do {
            routes = shards.routesSinceNanos();
            for (DirectShard shard : shards.all()) {
                persist(map, shard, work);
            }
            if (shards.isEnabled()) {
                shards.all().forEach(shard -> persist(map, shard, this::hearRoutes));
            }
        } while (routes != shards.routesSinceNanos());
    }

    private void hearRoutes(DirectShard shard) throws SQLException {
        Placement found = shard.readRoutes(null);
        if (found != null) {
            shards.hear(shard.name(), found, shard.clock());
        }
    }

    private void persist(DirectMap map, DirectShard shard, Work work) {
        Deadline end = Deadline.after(timeout);
        for (Backoff backoff = new Backoff(); shards.all().contains(shard); backoff.pause()) {
            try {
                work.on(shard);
                return;
            } catch (SQLException failure) {
                String what = "the cache '" + map.table().map() + "' was not cleared, because " + shard.name();
                if (isDenial(failure)) {
                    throw new RefusedException(
                            ErrorCode.ACCESS_DENIED,
                            what + " does not let this user write to it. Run 'users add' with --write and --clear.",
                            failure);
                }
                if (end.hasPassed()) {
                    throw new RefusedException(
                            ErrorCode.SHARD_UNAVAILABLE,
                            what + " has failed: " + failure.getMessage() + ". Try again when it is back.",
                            failure);
                }
            }
        }
    }

    /** These are insufficient_privilege and with_check_option_violation. */
    private static boolean isDenial(SQLException failure) {
        return "42501".equals(failure.getSQLState()) || "44000".equals(failure.getSQLState());
    }
}
