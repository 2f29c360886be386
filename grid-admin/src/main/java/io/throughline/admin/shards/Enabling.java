package io.throughline.admin.shards;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Deadline;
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
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives a running grid its routes (docs/internals/moves.md). It then ends the sessions of resilient clients, because those look for routes
 * only when they connect.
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
                        + ". Each shard pauses for a moment. This cannot be undone.",
                "End the sessions of resilient clients, and of unknown programs with the members' role, on all servers. The clients reconnect by themselves.");
    }

    public List<String> obstacles(boolean subscribersReady) {
        List<String> obstacles = new ArrayList<>();
        servers.forEach(server -> obstacles.addAll(server.obstacles()));
        if (!subscribersReady) {
            for (String shard : grid.config().shardNames()) {
                grid.sessions()
                        .on(shard, "looking at the publications", owner -> Publications.ofRoutes(shard, owner))
                        .flatMap(Publications::obstacle)
                        .ifPresent(obstacles::add);
            }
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
                    throw new StartRefusedException(shard + ": " + SqlReason.of(e) + ". " + AGAIN, e);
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
