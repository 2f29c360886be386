package io.throughline.cli.shards;

import io.throughline.admin.CurrentShards;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The routes as a command knows them. It asks the shards at the first use, and again when a {@link Share} cannot be read. Thread-safe. */
public final class KnownRoutes {

    /** Reads the rows of one share. */
    @FunctionalInterface
    public interface Reading<T> {
        T of(Share share) throws SQLException;
    }

    private static final int ANSWER_SECONDS = 5;
    private static final long PAUSE_NANOS = 250_000_000L;

    /** Only a change of the routes needs the id of their version. */
    private static final UUID NO_ID = new UUID(0, 0);

    private final Duration patience;
    private volatile NodeConnections connections;
    private @Nullable Placement placement;

    /** @param patience how long a shard may be without a primary, or disagree about the routes */
    public KnownRoutes(GridConfig config, Duration patience) {
        this.connections = NodeConnections.of(config);
        this.patience = patience;
    }

    /** Returns the routes of one shard, also before {@code shards enable}. */
    public static Placement on(Connection shard, GridConfig config) throws SQLException {
        Optional<Placement> stored = RoutesTable.read(shard);
        return stored.isPresent()
                ? stored.get()
                : Placement.fixed(
                        NO_ID, config.shards(), Routes.read(shard, config).shardMap());
    }

    /** Returns the settings with the shards that are known by now. */
    public GridConfig config() {
        return connections.config();
    }

    NodeConnections connections() {
        return connections;
    }

    /** @throws CommandFailed if no shard answers */
    public synchronized Placement placement() {
        if (placement == null) {
            Placement first = ofAnyShard();
            learn(first);
            // One shard may be behind, and a restored one does not know that its partitions have left.
            if (first.isEnabled() || config().resharding()) {
                CurrentShards.routes(config()).ifPresent(this::learn);
            }
        }
        return Objects.requireNonNull(placement);
    }

    private Placement ofAnyShard() {
        Deadline deadline = Deadline.after(patience);
        while (true) {
            List<SQLException> failures = new ArrayList<>();
            for (ShardConfig shard : config().shards()) {
                try (Connection primary = connections.primary(shard, ANSWER_SECONDS)) {
                    return on(primary, config());
                } catch (SQLException e) {
                    failures.add(e);
                }
            }
            if (failures.stream().allMatch(ServerErrors::isLasting) || !pausesBefore(deadline)) {
                throw unreadable(config().shards().get(0).name(), failures.get(0));
            }
        }
    }

    private synchronized void learn(Placement found) {
        if (placement == null || found.version() > placement.version()) {
            placement = found;
            connections = new NodeConnections(config().withShards(found.shardsFor(config())), connections.records());
        }
    }

    /** @param partitions null for all partitions */
    public List<Share> shares(Table table, @Nullable Set<Integer> partitions) {
        return Share.of(placement(), table.config(), partitions);
    }

    Optional<ShardConfig> shardOf(Share share) {
        return config().shards().stream()
                .filter(shard -> shard.name().equals(share.shard()))
                .findAny();
    }

    public Connection primary(Share share, int answerSeconds) throws SQLException {
        return connections.primary(
                shardOf(share).orElseThrow(() -> new SQLException(share.shard() + " has been removed")), answerSeconds);
    }

    /** Looks for newer routes after a share has failed, and tells whether they replace it. A drained shard may fail in any way. */
    public boolean follow(Share share, SQLException failure) {
        if (Share.hasMoved(failure)) {
            try (Connection primary = primary(share, ANSWER_SECONDS)) {
                learn(on(primary, config()));
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
        }
        if (share.movable() && !share.isOutdatedBy(placement())) {
            CurrentShards.routes(config()).ifPresent(this::learn);
        }
        return share.isOutdatedBy(placement());
    }

    /**
     * Reads partitions wherever they are, and returns one result for each share. A failover or a move is only a pause.
     *
     * @throws CommandFailed if a shard cannot be read
     */
    public <T> List<T> read(Table table, @Nullable Set<Integer> partitions, Reading<T> reading) {
        return shares(table, partitions).stream()
                .flatMap(share -> insist(table, share, reading).stream())
                .toList();
    }

    private <T> List<T> insist(Table table, Share share, Reading<T> reading) {
        Deadline deadline = Deadline.after(patience);
        while (true) {
            try {
                return List.of(reading.of(share));
            } catch (SQLException e) {
                if (follow(share, e)) {
                    return read(table, share.partitions(), reading);
                }
                if (ServerErrors.isLasting(e) || !pausesBefore(deadline)) {
                    throw unreadable(share.shard(), e);
                }
            }
        }
    }

    private static boolean pausesBefore(Deadline deadline) {
        if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
            return false;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
        return true;
    }

    private static CommandFailed unreadable(String shard, SQLException failure) {
        return new CommandFailed(ExitCode.FAILED, shard + " can't be read: " + ServerErrors.explain(failure), failure);
    }

    /** Goes by the key's hash, so a row is not missed because SQL has given it a wrong {@code partition}. */
    public static boolean includes(Share share, Table table, Key key) {
        return !share.needsFilter()
                || share.includes(KeyPartition.of(
                        table.keyType(),
                        key.toObject(),
                        share.placement().shardMap().partitionCount()));
    }
}
