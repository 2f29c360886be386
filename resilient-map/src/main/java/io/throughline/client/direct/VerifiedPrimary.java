package io.throughline.client.direct;

import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.ConnectionSource;
import io.throughline.mapstore.shard.RestoreMarks;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/**
 * Connections to a shard's primary, each asked first whose shard it is and what time it has. Hosts swapped in
 * throughline.yaml are noticed before a row goes astray.
 */
final class VerifiedPrimary implements ConnectionSource {

    /** These are two statements, so that the snapshot of the second is younger than the lock. */
    private static final String ASK = "SELECT pg_advisory_lock_shared(" + RoutesTable.CLIENT_LOCK + ");"
            + " SELECT shard, (extract(epoch FROM clock_timestamp()) * 1000)::bigint FROM throughline.grid";

    /** Of our own: nothing that trying again would cure. */
    private static final String WRONG_SHARD = "42TL1";

    private final ConnectionSource primary;
    private final String shard;
    private final ShardClock clock;
    private final Look look;
    private final ClientShards shards;

    private final UncheckedSessions unchecked = new UncheckedSessions();

    /** What else is asked on each new connection, which saves the first write those round trips. */
    interface Look {
        void at(Connection connection) throws SQLException;
    }

    VerifiedPrimary(ConnectionSource primary, String shard, ShardClock clock, ClientShards shards, Look look) {
        this.shards = shards;
        this.primary = primary;
        this.shard = shard;
        this.clock = clock;
        this.look = look;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = primary.getConnection();
        try {
            boolean enabled = verify(connection);
            if (enabled && !shards.isEnabled()) {
                shards.refresh();
            }
            refuseIfRestored(connection, 0);
            look.at(connection);
            return enabled ? connection : unchecked.add(connection);
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public boolean hasOneHost() {
        return primary.hasOneHost();
    }

    @Override
    public boolean leadsToFormerPrimary(PGConnection connection) {
        return primary.leadsToFormerPrimary(connection);
    }

    UncheckedSessions unchecked() {
        return unchecked;
    }

    /**
     * A receiver that has the move's routes prepared has all its rows, and is only late.
     *
     * @param seen a version that the shard is known to have
     */
    void refuseIfRestored(Connection connection, long seen) throws SQLException {
        // In this order, the shard cannot seem to lack a version that it adopts in between.
        long needed = shards.lastMoveOf(shard);
        if (seen >= needed
                || RoutesTable.readPrepared(connection)
                        .filter(next ->
                                next.version() == needed && !next.decidedBy().equals(shard))
                        .isPresent()) {
            return;
        }
        long version = RoutesTable.read(connection).map(Placement::version).orElse(0L);
        if (version < needed) {
            throw new SQLException(
                    shard + " has version " + version
                            + " of the routes, so it was restored from before its move in version " + needed
                            + "; see docs/operations/backup.md",
                    WRONG_SHARD);
        }
    }

    /**
     * A restored shard does not know of later moves, and the shard that does may be down. Members start only when they have ruled that
     * out, so a client waits for them.
     */
    void refuseIfUnserved(Connection connection) throws SQLException {
        if (RestoreMarks.isUnserved(connection)) {
            throw new SQLException(
                    shard
                            + " was restored, and no member has served it since, so its partitions may have moved to another shard."
                            + " Start the members, which check that (docs/operations/backup.md)",
                    WRONG_SHARD);
        }
    }

    /** Returns whether {@code shards enable} has run on the shard. */
    private boolean verify(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            long asked = System.nanoTime();
            statement.execute(ASK);
            statement.getMoreResults();
            try (ResultSet row = statement.getResultSet()) {
                String found = row.next() ? row.getString(1) : "no shard of a grid";
                boolean enabled = found.equals(shard + RoutesTable.UPGRADE_NOTICE);
                if (!enabled && !found.equals(shard)) {
                    throw new SQLException(
                            "the hosts of " + shard + " lead to " + found.replace(RoutesTable.UPGRADE_NOTICE, "")
                                    + "; correct shards." + shard + ".hosts or database.name in throughline.yaml",
                            WRONG_SHARD);
                }
                clock.set(row.getLong(2), asked, System.nanoTime());
                return enabled;
            }
        }
    }
}
