package io.throughline.admin.shards;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.OwnedGrid;
import io.throughline.mapstore.migration.Publications;
import io.throughline.mapstore.migration.RoutesSetup;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.schema.GridRecord;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.Pause;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.table.InterceptorMarks;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives a running grid its routes (docs/internals/moves.md). Earlier releases would write to the old shard, so {@code shards enable} keeps
 * them out in these ways:
 *
 * <ul>
 *   <li>The constraint {@code upgrade_this_member} rejects the writer row of an earlier member.
 *   <li>The shard's name in {@code throughline.grid} gets the suffix "(upgrade this program)". Members and resilient clients compare that
 *       name.
 *   <li>{@code throughline.shard_map} gets a row with that text in place of a shard's name. An earlier Python client then refuses to start.
 *   <li>The sessions of resilient clients are terminated, because those compare the name only when they connect. They are found by their
 *       {@code application_name}, by the members' role, or by an advisory lock that clients share since 0.3.0.
 *   <li>Each map's table refuses earlier commands, and earlier clients that were overlooked (sql/routes/earlier_commands.sql).
 *   <li>throughline.yaml gets {@code resharding: true}, which earlier commands refuse as an unknown key.
 * </ul>
 *
 * <p>Every step can be repeated. Not thread-safe.
 */
public final class Enabling {

    static final String AGAIN =
            "The grid keeps working, but no partition can move until 'shards enable' has run to its end. Run it again.";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Each try can stop the members' statements for half a second. */
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);

    private static final Set<String> LOCKED = Set.of("55P03", "40P01");

    private static final String EARLIER = "NOT fenced AND address <> '' AND fenced_by IS NULL";
    private static final String ALIVE =
            "member IN (SELECT member FROM throughline.writer_seen WHERE seen_at > now() - interval '1 minute')";
    private static final String EARLIER_MEMBERS =
            "SELECT address FROM throughline.writer WHERE " + EARLIER + " AND " + ALIVE;
    private static final String FENCE_THE_DEAD =
            "UPDATE throughline.writer SET fenced = true, fenced_by = member, fenced_at = now() WHERE " + EARLIER
                    + " AND NOT " + ALIVE;

    private final OwnedGrid grid;
    private final List<ClientSessions> servers;

    public Enabling(OwnedGrid grid, Function<ShardConfig, Administrator> administrators) {
        this.grid = grid;
        this.servers = grid.config().shards().stream()
                .flatMap(shard -> shard.hosts().stream()
                        .map(host -> new ClientSessions(grid.config(), shard, host, administrators)))
                .toList();
    }

    public List<String> steps() {
        return List.of(
                "Store the routes on " + String.join(", ", grid.config().shardNames())
                        + ". Each shard pauses for a moment.",
                "From now on, refuse the members and resilient clients of release 0.2.0 or earlier, and their commands that read the shards, such as export. This cannot be undone.",
                "End the sessions of resilient clients, and of unknown programs with the members' role, on all servers. The clients reconnect by themselves.");
    }

    public List<String> obstacles(boolean subscribersReady) {
        List<String> obstacles = new ArrayList<>();
        List<String> members =
                grid.collect("looking for earlier members", owner -> Queries.column(owner, EARLIER_MEMBERS));
        if (!members.isEmpty()) {
            obstacles.add(
                    "The members at " + String.join(", ", members)
                            + " run an earlier release. Upgrade or stop them first. A member that was killed counts for one more minute.");
        }
        servers.forEach(server -> obstacles.addAll(server.obstacles()));
        for (String shard : grid.config().shardNames()) {
            grid.sessions().run(shard, "looking at the schema", owner -> {
                if (Queries.holds(owner, "SELECT to_regclass(?) IS NULL", InterceptorMarks.TABLE)) {
                    obstacles.add(
                            shard
                                    + " has the tables of an earlier release. Run './grid up', './grid restart' or 'grid-member migrate' first.");
                }
                if (!subscribersReady) {
                    Publications.ofRoutes(shard, owner)
                            .flatMap(Publications::obstacle)
                            .ifPresent(obstacles::add);
                }
            });
        }
        return obstacles;
    }

    public void apply() {
        Placement first = grid.placement().enabled();
        Map<String, GridRecord> records = GridTables.readAll(grid.sessions());
        // A version that only its deciding primary has must not be passed on.
        records.forEach((shard, record) -> {
            if (record.routes() != null) {
                awaitStandbys(shard, record.version());
            }
        });
        records.forEach((shard, record) -> {
            if (record.routes() == null) {
                grid.sessions().run(shard, "storing the routes", owner -> install(owner, shard, first));
                awaitStandbys(shard, first.version());
            }
        });
        servers.forEach(ClientSessions::end);
        records.keySet()
                .forEach(shard ->
                        grid.sessions().run(shard, "recording that partitions may move", RoutesSetup::markComplete));
    }

    private void awaitStandbys(String shard, long version) {
        servers.stream()
                .filter(server -> server.shard().name().equals(shard))
                .forEach(server -> server.awaitRoutes(version));
    }

    private void install(Connection owner, String shard, Placement first) throws SQLException {
        Queries.execute(owner, FENCE_THE_DEAD);
        Deadline end = Deadline.after(PATIENCE);
        while (true) {
            try {
                owner.setAutoCommit(false);
                RoutesSetup.install(owner, grid.config(), shard, first);
                owner.commit();
                owner.setAutoCommit(true);
                return;
            } catch (SQLException e) {
                if (!LOCKED.contains(String.valueOf(e.getSQLState()))) {
                    throw new StartRefusedException(
                            shard + ": "
                                    + ("23514".equals(e.getSQLState())
                                            ? "a member of an earlier release has just started"
                                            : SqlReason.of(e))
                                    + ". " + AGAIN,
                            e);
                }
                owner.rollback();
                if (end.hasPassed() || !Pause.of(BETWEEN_TRIES)) {
                    throw new StartRefusedException(
                            shard
                                    + ": another session, such as pg_dump or VACUUM, keeps one of the grid's tables locked. "
                                    + AGAIN,
                            e);
                }
            }
        }
    }
}
