package io.throughline.mapstore.batch;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.ValueWatchers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a write from skipping overwritten values that a user's trigger, constraint or logical slot would have seen.
 *
 * <p>The catalog is read before every batch that skips values. All of those values have arrived by then, so no write that begins after a
 * {@code CREATE TRIGGER} escapes the trigger. The answer is remembered only to tell whether combining is worth a try.
 *
 * <p>There is one for each shard. Thread-safe.
 */
public final class SkipGuard {

    private static final Logger log = LoggerFactory.getLogger(SkipGuard.class);

    private static final long ASK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Answer(boolean allowed, long readAt) {}

    private final String shard;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Set<String> askedFor = ConcurrentHashMap.newKeySet();

    SkipGuard(String shard) {
        this.shard = shard;
    }

    /** Returns the last answer without waiting. If that is a refusal and is old, or if there is none, the table's next batch asks. */
    public boolean isLikelyToAllow(Table table) {
        Answer last = answers.get(table.name());
        if (last == null || (!last.allowed() && System.nanoTime() - last.readAt() > ASK_AGAIN_NANOS)) {
            askedFor.add(table.name());
        }
        return last != null && last.allowed();
    }

    /** Refuses the writes of a batch that must not skip values. */
    void check(Connection connection, List<PendingWrite> batch) throws SQLException {
        Map<String, Boolean> allowed = new HashMap<>();
        for (PendingWrite write : batch) {
            boolean skips = write.isSkipping();
            if (!skips && askedFor.isEmpty()) {
                continue;
            }
            String table = write.row().table().name();
            if ((askedFor.remove(table) || skips) && !allowed.containsKey(table)) {
                allowed.put(table, ask(connection, table));
            }
            if (skips && !allowed.getOrDefault(table, false) && write.wanted()) {
                write.fail(write.operation()
                        .refused(
                                ErrorCode.DATABASE_REFUSED,
                                "its table must see every value",
                                "Store them one by one.",
                                null));
            }
        }
    }

    private boolean ask(Connection connection, String table) throws SQLException {
        boolean allowed = false;
        String reason =
                "the server has wal_level = logical, or a trigger, constraint, index or the like must see every value";
        try {
            allowed = ValueWatchers.noneOn(connection, table);
        } catch (SQLException failure) {
            if (connection.isClosed()) {
                throw failure;
            }
            reason = "the catalog cannot be read: " + failure.getMessage();
        }
        Answer before = answers.put(table, new Answer(allowed, System.nanoTime()));
        if (!allowed && (before == null || before.allowed())) {
            log.info(
                    "The writes of a key in {} on {} commit one at a time, because {} (docs/reference/limits.md#hot-keys)",
                    table,
                    shard,
                    reason);
        }
        return allowed;
    }
}
