package io.throughline.mapstore.statement;

import io.throughline.mapstore.shard.Timeline;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * What a primary shows at one moment, for a standby to show the same. No table is read for it.
 *
 * @param log up to here its log has every commit that it shows
 * @param timeline which log that is: a standby that received more of an earlier one than its new primary is ahead, and lacks rows
 * @param oldest the first transaction that had not ended. A commit that waits for standbys is one of them, though standbys show it
 *     already; and subtransactions, which a snapshot doesn't list, are later than their own
 */
public record PrimaryPosition(String log, int timeline, String oldest) {

    /** Why a standby is left out when {@link #of} returns null. */
    public static final String UNKNOWN =
            "the primary's WAL functions fail, so nobody can tell whether this standby is up to date";

    /** Without synchronous_commit a commit is shown before it is flushed. Only a primary can name a WAL file. */
    private static final String POSITION = """
            SELECT CASE current_setting('synchronous_commit')
                       WHEN 'off' THEN pg_current_wal_insert_lsn() ELSE pg_current_wal_flush_lsn() END,
                   %s,
                   pg_snapshot_xmin(pg_current_snapshot())::xid""".formatted(Timeline.CURRENT);

    /**
     * Returns null if the server does not tell. Amazon Aurora, for one, raises errors in PostgreSQL's WAL functions.
     *
     * @throws SQLException if the connection is lost
     */
    public static @Nullable PrimaryPosition of(Connection primary) throws SQLException {
        try (PreparedStatement statement = primary.prepareStatement(POSITION);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return new PrimaryPosition(row.getString(1), row.getInt(2), row.getString(3));
        } catch (SQLException failure) {
            if (primary.isClosed()) {
                throw failure;
            }
            return null;
        }
    }
}
