package io.throughline.mapstore.writer;

import io.throughline.mapstore.routing.LiveRoutes;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.statement.WriterStamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps a member's routes and those of one shard in step (docs/internals/moves.md).
 *
 * <p><b>The invariant.</b> A member's statement writes or reads a row only while the shard serves that row's partition.
 *
 * <p><b>Why it holds.</b> A statement applies only under the epoch of its stamp, and each change of a shard's routes gives all writers an
 * epoch that tells the new version. A row is sent only if the member knows that the shard has its partition in that version.
 *
 * <p>Thread-safe.
 */
public final class ShardRoutes {

    /** Makes a commit on the shard. If that is durable, then so is everything that the connection has seen before. */
    @FunctionalInterface
    public interface Confirmation {
        /** Returns why the commit is not durable, or nothing if it is. */
        Optional<String> commit(Connection connection, UUID member) throws SQLException;
    }

    private final String shard;
    private final LiveRoutes live;
    private final Confirmation confirmation;

    public ShardRoutes(String shard, LiveRoutes live, Confirmation confirmation) {
        this.shard = shard;
        this.live = live;
        this.confirmation = confirmation;
    }

    public String shard() {
        return shard;
    }

    /** Returns the version that the member knows. */
    public long version() {
        return live.placement().version();
    }

    /** Tells whether a statement with this stamp may have a row of this map and partition. */
    public boolean serves(WriterStamp stamp, String map, int partition) {
        Placement known = live.placement();
        return known.describes(shard, stamp.routesVersion()) && !hasLeft(known, map, partition);
    }

    /** Tells whether a partition of a map has moved to another shard. */
    public boolean hasLeft(String map, int partition) {
        return hasLeft(live.placement(), map, partition);
    }

    private boolean hasLeft(Placement known, String map, int partition) {
        return known.isEnabled()
                && !live.routesOf(known).shardOf(map, partition).equals(shard);
    }

    boolean fit(WriterStamp stamp) {
        return live.placement().describes(shard, stamp.routesVersion());
    }

    /**
     * Learns the shard's routes if they are newer, and gives it the member's if they are older. So a change that has been decided is
     * finished without its mover.
     *
     * @throws NotAllowedException if the shard cannot be used as it is
     */
    void exchange(Connection connection, UUID member) throws SQLException {
        // In this order, the shard cannot seem to lack a version that came in between.
        Placement known = live.placement();
        Placement found = RoutesTable.read(connection).orElse(null);
        long version = found == null ? 0 : found.version();
        if (found != null && version > known.version()) {
            learn(connection, member, found);
        } else if (version < known.version()) {
            // If the deciding shard lacks a durable version, it has been restored, and its other rows are old too.
            boolean adopted = found != null && !known.decidedBy().equals(shard) && RoutesTable.adopt(connection, known);
            if (!adopted && !known.describes(shard, version)) {
                throw NotAllowedException.restored(shard, version, known.version());
            }
        }
    }

    /** PostgreSQL shows a commit whose wait for the standbys was cut short, and a failover would then undo the decision. */
    private void learn(Connection connection, UUID member, Placement found) throws SQLException {
        Optional<String> doubt =
                found.decidedBy().equals(shard) ? confirmation.commit(connection, member) : Optional.empty();
        if (doubt.isPresent()) {
            throw NotAllowedException.routesInDoubt(shard, doubt.get());
        }
        live.learn(found);
    }
}
