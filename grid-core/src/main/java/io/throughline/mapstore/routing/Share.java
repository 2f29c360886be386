package io.throughline.mapstore.routing;

import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Some partitions of a map, which one version of the routes gives to one shard. Whoever reads rows without a writer's epoch reads them
 * through a share. The shares of one version have each partition once, and each confirms its partitions in the snapshot of its rows. So
 * together they have each row once, whatever moves meanwhile. Immutable.
 *
 * @param movingTable the table's name in SQL, or null for a user's table, which never leaves its shard
 */
public record Share(
        Placement placement,
        String shard,
        Set<Integer> partitions,
        @Nullable String movingTable) {

    /** Reads rows, and leaves out those of partitions that the share does not {@linkplain #includes include}. */
    @FunctionalInterface
    public interface Query<T> {
        T on(Connection connection) throws SQLException;
    }

    /** Unlike to_regclass, this obeys the snapshot. */
    private static final String HAS_ROUTES =
            "SELECT count(*) FROM pg_class WHERE relname = 'routes' AND relnamespace = to_regnamespace('throughline')";

    /** The version also reveals a shard that was restored, and partitions that have left and come back. */
    private static final String LAST_CHANGE =
            "SELECT changed_in[array_position(shards, ?::text)] FROM throughline.routes WHERE throughline.require_partitions(?)";

    /**
     * Divides partitions among the shards that have them.
     *
     * @param partitions null for all partitions
     */
    public static List<Share> of(Placement placement, GridMapConfig map, @Nullable Set<Integer> partitions) {
        ShardMap shards = placement.shardMap();
        String only =
                map.hasUserTable() ? Objects.requireNonNull(map.userTable()).shard() : null;
        Map<String, Set<Integer>> byShard = new LinkedHashMap<>();
        for (int partition = 0; partition < shards.partitionCount(); partition++) {
            if (partitions == null || partitions.contains(partition)) {
                byShard.computeIfAbsent(only == null ? shards.shardOf(partition) : only, shard -> new HashSet<>())
                        .add(partition);
            }
        }
        return byShard.entrySet().stream()
                .map(shard -> new Share(
                        placement,
                        shard.getKey(),
                        Collections.unmodifiableSet(shard.getValue()),
                        only == null ? map.table() : null))
                .toList();
    }

    /** Tells whether a statement has failed because its shard has other routes than the caller. */
    public static boolean hasMoved(@Nullable Throwable failure) {
        return failure instanceof SQLException refusal && RoutesTable.NOT_SERVED.equals(refusal.getSQLState());
    }

    public boolean movable() {
        return movingTable != null;
    }

    /** Tells whether the shard may have rows that belong to another share. */
    public boolean needsFilter() {
        return movable() && placement.isEnabled();
    }

    public boolean includes(int partition) {
        return !needsFilter() || partitions.contains(partition);
    }

    /** Tells whether these partitions must be divided anew under a later version. */
    public boolean isOutdatedBy(Placement later) {
        return movable()
                && (later.isEnabled() != placement.isEnabled()
                        || !later.has(shard)
                        || lastChange(later) != lastChange(placement));
    }

    private long lastChange(Placement version) {
        return version.changedIn().getOrDefault(shard, 0L);
    }

    /**
     * Runs a query in a transaction, which pgjdbc also needs for a cursor. What the query has seen counts only if this returns.
     *
     * @throws SQLException for which {@link #hasMoved} is true, if the shard has other routes
     */
    public <T> T read(Connection connection, Query<T> query) throws SQLException {
        connection.setAutoCommit(false);
        T result;
        try {
            if (needsFilter()) {
                begin(connection);
            }
            result = query.on(connection);
            // A grid with fixed shards pays no round trip for its check. Routes that are absent now were absent before.
            if (movable()
                    && !placement.isEnabled()
                    && ask(connection, "COMMIT; SELECT num_nonnulls(to_regclass('throughline.routes'))") > 0) {
                throw otherRoutes();
            }
        } catch (SQLException | RuntimeException | Error failure) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException broken) {
                failure.addSuppressed(broken);
            }
            throw failure;
        }
        connection.setAutoCommit(true);
        return result;
    }

    /** As {@link #read}, for a caller that passes rows on before it has them all. The caller ends the transaction. */
    public void begin(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        // Shards get version 1 one after the other, and nothing moves before all have it.
        if (movingTable == null
                || (placement.version() <= 1 && ask(connection, oneSnapshotOf(movingTable) + HAS_ROUTES) == 0)) {
            return;
        }
        if (!placement.isEnabled()
                || ask(
                                connection,
                                oneSnapshotOf(movingTable) + LAST_CHANGE,
                                shard,
                                connection.createArrayOf("int4", partitions.toArray(Integer[]::new)))
                        != lastChange(placement)) {
            throw otherRoutes();
        }
    }

    /** Returns the statements that give a transaction one snapshot. A table that ALTER TABLE rewrote after the snapshot would look empty. */
    public static String oneSnapshotOf(String tables) {
        return "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; LOCK " + tables + " IN ACCESS SHARE MODE; ";
    }

    /** Returns the number that the last of the statements selects, or -1. */
    private static long ask(Connection connection, String statements, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(statements)) {
            for (int index = 0; index < parameters.length; index++) {
                statement.setObject(index + 1, parameters[index]);
            }
            boolean hasRows = statement.execute();
            while (!hasRows) {
                hasRows = statement.getMoreResults();
            }
            try (ResultSet row = statement.getResultSet()) {
                return row.next() ? row.getLong(1) : -1;
            }
        }
    }

    private SQLException otherRoutes() {
        return new SQLException(
                "the routes on " + shard + " differ from version " + placement.version(), RoutesTable.NOT_SERVED);
    }
}
