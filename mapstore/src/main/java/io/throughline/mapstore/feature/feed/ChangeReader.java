package io.throughline.mapstore.feature.feed;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.statement.WriterStamp;
import io.throughline.mapstore.table.ChangeNotes;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code throughline.change} over one connection. Each poll returns what the previous poll's snapshot could not see, so it finds a
 * change exactly when a load would, in whatever order transactions commit. Transaction ids mean something only within one life of a server,
 * so a reader never outlives its connection. For one thread.
 */
final class ChangeReader implements AutoCloseable {

    /**
     * One changed row.
     *
     * @param map null unless the maps of a pattern share the table
     * @param key null if any row of the table may have changed
     */
    record Change(
            String table, @Nullable String map, @Nullable String key) {}

    /**
     * @param complete false if changes may be missing
     * @param heartbeatAge of the member's last heartbeat that this server has committed; null if there is none, or the member is fenced
     * @param routesVersion that the shard had in the poll's snapshot; null if the member is no writer there
     */
    record Poll(
            List<Change> changes,
            boolean complete,
            @Nullable Duration heartbeatAge,
            @Nullable Long routesVersion) {}

    /** The feed's own writes need no standby. PostgreSQL would start parallel workers for each poll after a large statement. */
    private static final String SESSION =
            "SET application_name = 'throughline feed'; SET synchronous_commit = off; SET max_parallel_workers_per_gather = 0";

    private static final String SECONDS = "floor(date_part('epoch', clock_timestamp()))::bigint";
    private static final String NOTE = "SELECT setval('throughline.change_read_at', " + SECONDS + ")";

    /** A prepared transaction survives a crash or a failover, and its notes do not. */
    private static final String NOBODY_SKIPS = """
            SELECT pg_try_advisory_xact_lock(%s) AND NOT EXISTS (SELECT FROM pg_prepared_xacts WHERE database = current_database()
                AND prepared < (SELECT backend_start FROM pg_stat_activity WHERE pid = pg_backend_pid()))""".formatted(ChangeNotes.LOCK);

    private static final String SNAPSHOT = "SELECT pg_current_snapshot()::text";

    private static final int MOST_CHANGES = 2 * ChangeNotes.MOST_KEYS;

    private static final String POLL = """
            SELECT pg_current_snapshot()::text, %s,
                least((SELECT last_value FROM throughline.change_read_at), floor(date_part('epoch', statement_timestamp()))::bigint),
                (SELECT ceil(1000 * date_part('epoch', clock_timestamp() - seen_at))::bigint
                    FROM throughline.writer JOIN throughline.writer_seen USING (member) WHERE member = ? AND NOT fenced),
                array_agg(table_name), array_agg(map), array_agg(key),
                (SELECT epoch FROM throughline.writer WHERE member = ? AND NOT fenced)
            FROM (SELECT table_name, entry.map, entry.key FROM (
                    SELECT * FROM throughline.change
                    WHERE xid >= pg_snapshot_xmax(?::pg_snapshot) AND xid < pg_snapshot_xmax(pg_current_snapshot())
                    UNION ALL SELECT * FROM throughline.change
                    WHERE xid = ANY (ARRAY(SELECT running FROM pg_snapshot_xip(?::pg_snapshot) AS running
                        WHERE pg_visible_in_snapshot(running, pg_current_snapshot())))
                ) AS note LEFT JOIN unnest(note.maps, note.keys) AS entry (map, key) ON true
                LIMIT %s) AS changed""".formatted(SECONDS, MOST_CHANGES + 1);

    private static final int PURGED_AT_A_TIME = 2_000;
    private static final String PURGE = """
            DELETE FROM throughline.change WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM throughline.change WHERE xid < pg_snapshot_xmin(?::pg_snapshot) LIMIT %s))""".formatted(PURGED_AT_A_TIME);

    private static final long NOTE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Within this time no trigger can have stopped noting, and no member can have purged what the next poll needs. */
    private static final Duration LONGEST_GAP = ChangeNotes.RETENTION.dividedBy(2);

    /**
     * @param readAt what the triggers were known to find in {@code change_read_at}, or an earlier second
     * @param sentNanos when the snapshot was asked for
     */
    private record Cursor(String snapshot, long readAt, long sentNanos) {}

    private final Connection connection;
    private @Nullable Cursor cursor;
    private long notedNanos;

    /** All that was visible in this snapshot may be purged once it is older than the retention. */
    private @Nullable String purgeable;

    private long purgeableNanos;

    ChangeReader(Connection connection) {
        this.connection = connection;
    }

    Connection connection() {
        return connection;
    }

    boolean isStarted() {
        return cursor != null;
    }

    /** Makes the triggers note changes. It returns false while a transaction is open whose changes they have not noted. */
    boolean start() throws SQLException {
        Queries.execute(connection, SESSION);
        long sent = System.nanoTime();
        long readAt = note();
        if (!one(NOBODY_SKIPS).equals("t")) {
            return false;
        }
        cursor = new Cursor(one(SNAPSHOT), readAt, sent);
        return true;
    }

    private long note() throws SQLException {
        notedNanos = System.nanoTime();
        return Long.parseLong(one(NOTE));
    }

    private String one(String sql) throws SQLException {
        return Queries.prepared(connection, sql).one(row -> row.getString(1));
    }

    /** Tells whether any writing transaction of the server has ended since the last poll. This costs a third of a poll. */
    boolean mayHaveChanges() throws SQLException {
        return !one(SNAPSHOT).equals(Objects.requireNonNull(cursor).snapshot());
    }

    /** After a gap that is too long, the reader has to be {@linkplain #start started} again. */
    Poll poll(UUID member) throws SQLException {
        Cursor before = Objects.requireNonNull(cursor);
        if (System.nanoTime() - notedNanos > NOTE_EVERY_NANOS) {
            note();
        }
        long sent = System.nanoTime();
        try (PreparedStatement statement = connection.prepareStatement(POLL)) {
            statement.setObject(1, member);
            statement.setObject(2, member);
            statement.setString(3, before.snapshot());
            statement.setString(4, before.snapshot());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                // Triggers go by the server's clock, and purges by the members' clocks.
                boolean inTime = row.getLong(2) - before.readAt() < LONGEST_GAP.toSeconds()
                        && System.nanoTime() - before.sentNanos() < LONGEST_GAP.toNanos();
                cursor = inTime ? new Cursor(row.getString(1), row.getLong(3), sent) : null;
                Long epoch = row.getObject(8, Long.class);
                Long age = row.getObject(4, Long.class);
                List<Change> changes = changesIn(row);
                return new Poll(
                        changes,
                        inTime && changes.size() <= MOST_CHANGES,
                        age == null ? null : Duration.ofMillis(Math.max(0, age)),
                        epoch == null ? null : new WriterStamp(member, epoch).routesVersion());
            }
        }
    }

    private static List<Change> changesIn(ResultSet row) throws SQLException {
        if (row.getArray(5) == null) {
            return List.of();
        }
        String[] tables = (String[]) row.getArray(5).getArray();
        String[] maps = (String[]) row.getArray(6).getArray();
        String[] keys = (String[]) row.getArray(7).getArray();
        return IntStream.range(0, tables.length)
                .mapToObj(index -> new Change(tables[index], maps[index], keys[index]))
                .toList();
    }

    /** Deletes some old notes. It goes by transaction, because a long transaction's notes are old before anybody can read them. */
    void purge(Duration retention) throws SQLException {
        if (purgeable != null
                && (System.nanoTime() - purgeableNanos < retention.toNanos()
                        || purgeBefore(purgeable) == PURGED_AT_A_TIME)) {
            return;
        }
        purgeable = cursor == null ? null : cursor.snapshot();
        purgeableNanos = System.nanoTime();
    }

    private int purgeBefore(String snapshot) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(PURGE)) {
            statement.setString(1, snapshot);
            return statement.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
