package io.throughline.admin.move;

import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.MoveState;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import javax.sql.DataSource;

/** Finds the shards that a grid has now, and keeps a session on each. Not thread-safe. */
final class Sessions implements AutoCloseable {

    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);

    private final GridConfig config;
    private final ShardConnections connections;
    private final Set<String> lost;
    private final Map<String, ShardConfig> known = new LinkedHashMap<>();

    /** These remember each shard's timeline, and refuse a former primary. */
    private final Map<String, DataSource> primaries = new HashMap<>();

    private final Map<String, Session> open = new TreeMap<>();

    Sessions(GridConfig config, Credentials role, String applicationName) {
        this(config, role, applicationName, Set.of());
    }

    /** @param lost the shards that are not asked. They must have no partitions. */
    Sessions(GridConfig config, Credentials role, String applicationName, Set<String> lost) {
        this.lost = Set.copyOf(lost);
        this.config = config;
        this.connections = new ShardConnections(
                config.database().name(),
                role,
                config.connections().withSocketTimeout(SOCKET_TIMEOUT),
                applicationName);
        config.shards().forEach(shard -> known.put(shard.name(), shard));
    }

    /** Connects to all shards of the newest routes, and returns those. They may not be durable yet. */
    Placement discover() throws SQLException {
        Map<String, SQLException> failures = new LinkedHashMap<>();
        Set<String> asked = new HashSet<>();
        Deque<ShardConfig> toAsk = new ArrayDeque<>(known.values());
        Placement newest = null;
        while (!toAsk.isEmpty()) {
            ShardConfig shard = toAsk.remove();
            if (lost.contains(shard.name()) || !asked.add(shard.name())) {
                continue;
            }
            try {
                Placement found = routesOf(connect(shard));
                if (newest == null || found.version() > newest.version()) {
                    newest = found;
                    toAsk = new ArrayDeque<>(found.shardsFor(config));
                }
            } catch (SQLException failure) {
                // This does not matter if the shard has been removed.
                failures.put(shard.name(), failure);
            }
        }
        for (Map.Entry<String, SQLException> failure : failures.entrySet()) {
            if (newest == null || newest.has(failure.getKey())) {
                throw failure.getValue();
            }
        }
        keepOnly(Objects.requireNonNull(newest));
        requireOneGrid();
        for (String shard : lost) {
            if (newest.uses(shard, config)) {
                throw MoveException.refused(
                        shard + " does not answer, and has gained partitions. Start it, and run the command again.");
            }
        }
        return newest;
    }

    Set<String> lost() {
        return lost;
    }

    void keepOnly(Placement placement) {
        all().stream().filter(session -> !placement.has(session.shard())).forEach(Session::close);
        open.keySet().removeIf(shard -> !placement.has(shard));
        known.keySet().removeIf(shard -> !placement.has(shard));
    }

    static Placement routesOf(Session session) throws SQLException {
        return session.call(RoutesTable::read)
                .orElseThrow(() -> new SQLException(
                        session.shard()
                                + " has no routes. Run 'shards enable' first. If that has run, the shard was restored from before it (docs/operations/backup.md)",
                        Retries.LASTING));
    }

    void requireOneGrid() throws SQLException {
        Map<String, List<String>> grids = new TreeMap<>();
        for (Session session : all()) {
            if (!session.holds(
                    "SELECT shard = ? FROM throughline.grid", session.shard() + RoutesTable.UPGRADE_NOTICE)) {
                throw MoveException.refused("The hosts of " + session.shard()
                        + " lead to another shard. Correct them in " + config.file() + ".");
            }
            grids.put(session.shard(), session.texts("SELECT grid_id FROM throughline.grid"));
        }
        if (Set.copyOf(grids.values()).size() > 1) {
            throw MoveException.refused(
                    "A server belongs to another grid: " + grids + ". Correct the hosts in " + config.file() + ".");
        }
    }

    Session connect(ShardConfig shard) throws SQLException {
        if (!open.containsKey(shard.name())) {
            known.put(shard.name(), shard);
            open.put(
                    shard.name(),
                    new Session(
                            shard.name(),
                            primaries.computeIfAbsent(shard.name(), name -> connections.primaryOf(shard))));
        }
        return on(shard.name());
    }

    void addWitness(Session session) throws SQLException {
        if (config.durability() == Durability.STANDBYS) {
            session.addWitness(new ShardConnections(
                            connections.database(),
                            config.database().credentials(),
                            connections.connections(),
                            "throughline witness")
                    .primaryOf(Objects.requireNonNull(known.get(session.shard()))));
        }
    }

    Session on(String shard) {
        Session session = open.get(shard);
        if (session == null) {
            throw MoveException.refused("The grid has no shard named " + shard + ". Its shards are "
                    + String.join(", ", open.keySet()) + ".");
        }
        return session;
    }

    /** Returns them in the order of their names. */
    List<Session> all() {
        return List.copyOf(open.values());
    }

    /** Returns the move that any shard records. A mover may have died while it wrote or deleted the records. */
    Optional<MoveState> unfinishedMove() throws SQLException {
        for (Session session : all()) {
            Optional<MoveState> state = session.call(MoveState::read);
            if (state.isPresent()) {
                return state;
            }
        }
        return Optional.empty();
    }

    /** Keeps the sessions that a failure has left intact. */
    void recover() {
        open.values().removeIf(session -> !session.recover());
    }

    @Override
    public void close() {
        open.values().forEach(Session::close);
        open.clear();
    }
}
