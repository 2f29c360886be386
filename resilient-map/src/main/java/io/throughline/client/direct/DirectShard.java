package io.throughline.client.direct;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.shard.SchemaVersion;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.shard.Standbys;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DirectStatement;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.statement.TimeLimit;
import io.throughline.mapstore.table.PartitionChecks;
import io.throughline.mapstore.table.ReadTime;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One shard as a client sees it: its connections, its clock, and its queues of reads and writes. Thread-safe. */
final class DirectShard implements AutoCloseable {

    private final GridConfig config;
    private final ShardConfig hosts;
    private final ClientShards shards;
    private final MeterRegistry meters;
    private final VerifiedPrimary primary;
    private final ShardClock clock;
    private final ClockHistory history = new ClockHistory();
    private final ShardPool pool;
    private final StandbyReads standbys;
    private final Map<String, TableReads> reads = new ConcurrentHashMap<>();
    private volatile CommitGuard guard;
    private final WriteLane writes;
    private final @Nullable OwnRights rights;

    DirectShard(GridConfig config, ShardConfig shard, MeterRegistry meters) {
        this(config, shard, null, new ClientShards(config, false, meters), new ShardClock(), meters);
    }

    /** @param rights null unless the client is a user of a secure grid */
    DirectShard(
            GridConfig config,
            ShardConfig shard,
            @Nullable OwnRights rights,
            ClientShards shards,
            ShardClock clock,
            MeterRegistry meters) {
        this.hosts = shard;
        this.shards = shards;
        this.clock = clock;
        this.meters = meters;
        this.rights = rights;
        this.config = config;
        this.guard = CommitGuard.of(config);
        // The shard takes the name "throughline client" for one of 0.2.0 (sql/shard/V13__version_check.sql).
        ShardConnections connections = new ShardConnections(
                config.database().name(),
                config.database().credentials(),
                config.connections(),
                "throughline resilient client");
        this.primary = new VerifiedPrimary(
                connections.primaryOf(shard).evenIfReadOnly(), shard.name(), clock, shards, this::lookAt);
        this.pool = new ShardPool(
                shard.name(),
                primary,
                1,
                config.fallback().connections(),
                config.connections().connectTimeout(),
                meters);
        // One to each standby: what piles up meanwhile is read together.
        this.standbys = new StandbyReads(
                new Standbys(shard, connections, config.readsFromStandbys() ? 1 : 0), shard.name(), meters);
        this.writes = new WriteLane(shard.name(), config, new DirectSender(config, this, pool, rights), meters);
    }

    private void lookAt(Connection connection) throws SQLException {
        SchemaVersion.require(connection, hosts.name());
        // The partitions of a single fixed shard cannot be anywhere else.
        if (shards.isEnabled() || config.shards().size() > 1) {
            primary.refuseIfUnserved(connection);
        }
        guard = CommitGuard.of(config).forRoleOf(connection);
    }

    DirectStatement statement(TimeLimit limit, boolean holdsPartition) {
        long asked = System.nanoTime();
        return new DirectStatement(
                config.attempts().maxClockSkew(),
                guard,
                limit,
                holdsPartition,
                micros -> history.note(micros, asked, System.nanoTime()));
    }

    /**
     * Converts the {@link System#nanoTime} at which a fill's value began to be read. That is of no use if the row may have had another shard's
     * clock since, or if the tombstone of a later change may be purged before the fill arrives.
     */
    ReadTime timeOf(long readNanos) {
        long now = System.nanoTime();
        Duration oldest = config.attempts()
                .tombstoneRetention()
                .minus(config.connections().socketTimeout().multipliedBy(2));
        return readNanos - shards.routesSinceNanos() < 0 || now - readNanos > oldest.toNanos()
                ? ReadTime.UNKNOWN
                : history.timeOf(readNanos, now);
    }

    void readClock() throws SQLException {
        var _ = ask(connection -> {
            long asked = System.nanoTime();
            long micros = Sql.of("SELECT " + SqlTerms.NOW_MICROS).number(connection);
            history.note(micros, asked, System.nanoTime());
            return micros;
        });
    }

    interface Question<T> {
        T on(Connection connection) throws SQLException;
    }

    <T> T ask(Question<T> question) throws SQLException {
        try (ShardConnection connection = pool.connect()) {
            try {
                return question.on(connection.jdbc());
            } catch (SQLException failure) {
                connection.endFailedRead(failure);
                throw failure;
            }
        }
    }

    /** Writes to one of the grid's own tables, and throws unless the commit is durable. */
    void writeDurably(String table, Sql rows) throws SQLException {
        Optional<String> doubt = ask(connection -> new DurableStatement(guard, table).write(connection, rows));
        if (doubt.isPresent()) {
            throw new SQLException(doubt.get());
        }
    }

    String name() {
        return pool.shard();
    }

    ShardConnection connect() throws SQLException {
        return pool.connect();
    }

    boolean isAt(ShardConfig shard) {
        return hosts.equals(shard);
    }

    ShardClock clock() {
        return clock;
    }

    /** Returns the row's shard if that is another one by now, and otherwise null. */
    @Nullable
    DirectShard successorFor(RowAddress row) {
        return shards.otherThan(this, row);
    }

    /** Tells whether a statement on this connection must check that the shard serves its rows. */
    boolean checks(Connection connection, Table table) throws SQLException {
        return PartitionChecks.applyTo(table) && !primary.unchecked().has(connection);
    }

    /** Asks for the routes if the failure says that a partition is not here, and tells whether it does. */
    boolean refreshIfNotServed(Table table, SQLException failure) {
        boolean notServed = PartitionChecks.applyTo(table) && RoutesTable.NOT_SERVED.equals(failure.getSQLState());
        if (notServed) {
            shards.refresh();
        }
        return notServed;
    }

    /** An idle client learns of {@code shards enable} from the connection that replaces an ended one. */
    void replaceEndedSessions() {
        if (primary.unchecked().anyHasEnded()) {
            pool.renewAll();
        }
    }

    /** Returns the shard's own routes, or null if it has none. While they are the last ones, only their id is read. */
    @Nullable
    Placement readRoutes(@Nullable Placement last) throws SQLException {
        try (ShardConnection connection = pool.connect()) {
            try {
                Placement found = last != null && stillHas(connection.jdbc(), last)
                        ? last
                        : RoutesTable.read(connection.jdbc()).orElse(null);
                if (found != null) {
                    primary.unchecked().clear();
                }
                primary.refuseIfRestored(connection.jdbc(), found == null ? 0 : found.version());
                return found;
            } catch (SQLException failure) {
                connection.discard();
                throw failure;
            }
        }
    }

    private static boolean stillHas(Connection connection, Placement routes) throws SQLException {
        try (PreparedStatement query = Sql.of("SELECT FROM throughline.routes WHERE id = ?")
                        .with(routes.id())
                        .prepare(connection);
                ResultSet row = query.executeQuery()) {
            return row.next();
        }
    }

    OwnRights rights() {
        return Objects.requireNonNull(rights, "this client has not logged in");
    }

    void readRights() throws SQLException {
        rights().read(pool);
    }

    /** Milliseconds since 1970 on the shard's clock, as far as this client knows it. */
    long now() {
        return clock.now();
    }

    /** @param firstSent when an operation's first copy was sent, on this shard's clock */
    ClockSpread spreadAt(long firstSent) {
        return shards.spreadAround(clock, firstSent);
    }

    WriteLane writes() {
        return writes;
    }

    TableReads reads(Table table) {
        return reads.computeIfAbsent(
                table.map(),
                map -> new TableReads(
                        table, this, pool, standbys, rights, config.read().batchLimit()));
    }

    /** Closes a shard that has left the grid. */
    void retire() {
        standbys.removeMeters(meters);
        writes.removeMeters(meters);
        close();
    }

    /** Closes the connections, and lets the threads end. */
    @Override
    public void close() {
        writes.releaseThreads();
        standbys.close();
        pool.close();
    }
}
