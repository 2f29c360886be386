package io.throughline.mapstore.batch;

import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.ShardMetrics;
import io.throughline.mapstore.shard.StandbyConnection;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.LoadStatement;
import io.throughline.mapstore.statement.PrimaryPosition;
import io.throughline.mapstore.statement.StandbyLoadStatement;
import io.throughline.mapstore.statement.TimeLimit;
import io.throughline.mapstore.statement.WriterStamp;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of gathered loads: on a standby where that is wanted and possible, so that the primary's work is left to the writes,
 * which nobody else can do.
 *
 * <p><b>The invariant.</b> What a standby answers is what the primary would have, had it read the rows when it was asked for its
 * position: that is after the loads began, and after this member has done what it owed.
 *
 * <p><b>Why it holds.</b> A standby that has replayed as much, on the same timeline, has every row that the primary showed. What it has
 * beyond that is known by the transaction that wrote it, and left to the primary ({@link StandbyLoadStatement}).
 *
 * <p><b>The right to read</b> is looked at where the rows are, in one snapshot with them, as on the primary. An heir fences this member,
 * or raises its epoch, before it writes. So who finds what the heir wrote finds that too; and who finds neither is as one to whom the
 * primary's answer was on its way for a while. Nothing has to be looked at again after that. Where a standby shows a fence, the
 * primary is asked: the fence may still wait for its commit.
 */
final class Refills {

    private final Standbys standbys;
    private final ShardMetrics metrics;

    Refills(Standbys standbys, ShardMetrics metrics) {
        this.standbys = standbys;
        this.metrics = metrics;
    }

    /**
     * @param primary is asked for its position, and reads where no standby is ready or fresh: nobody waits for one that is behind. It
     *     also has the last word on rows that a standby lacks or leaves out: their write may wait for its commit
     * @param largest of a value with more bytes than this, only the size is read
     * @throws SQLException if the primary fails
     */
    LoadStatement.Reply read(
            Connection primary, Table table, WriterStamp stamp, List<Key> keys, int largest, TimeLimit limit)
            throws SQLException {
        LoadStatement.@Nullable Reply reply = fromStandby(primary, table, stamp, keys, largest);
        if (reply == null) {
            return new LoadStatement(table).execute(primary, stamp, keys, largest, limit);
        }
        List<Key> absent =
                keys.stream().filter(key -> !reply.sizes().containsKey(key)).toList();
        return absent.isEmpty()
                ? reply
                : reply.and(new LoadStatement(table).execute(primary, stamp, absent, largest, limit));
    }

    private LoadStatement.@Nullable Reply fromStandby(
            Connection primary, Table table, WriterStamp stamp, List<Key> keys, int largest) throws SQLException {
        if (table.config().readFrom() == ReadFrom.PRIMARY) {
            return null;
        }
        try (StandbyConnection standby = standbys.next(table.config().readFrom() == ReadFrom.ANY)) {
            return standby == null ? null : ask(standby, PrimaryPosition.of(primary), table, stamp, keys, largest);
        }
    }

    private LoadStatement.@Nullable Reply ask(
            StandbyConnection standby,
            @Nullable PrimaryPosition position,
            Table table,
            WriterStamp stamp,
            List<Key> keys,
            int largest) {
        if (position == null) {
            standby.discard(PrimaryPosition.UNKNOWN);
            return null;
        }
        StandbyLoadStatement.Reply<LoadStatement.Reply> reply;
        try {
            reply = new StandbyLoadStatement(table).execute(standby.jdbc(), position, stamp, keys, largest);
        } catch (SQLException e) {
            standby.discard(String.valueOf(e.getMessage()));
            return null;
        }
        if (!reply.standby()) {
            standby.discard("it is no standby any more");
            return null;
        }
        metrics.askedStandby(reply.behind(), reply.fresh());
        if (!reply.fresh()) {
            standby.behind();
            return null;
        }
        standby.upToDate();
        if (!reply.rows().valid(stamp)) {
            return null;
        }
        metrics.loadedFromStandby(keys.size());
        return reply.rows();
    }
}
