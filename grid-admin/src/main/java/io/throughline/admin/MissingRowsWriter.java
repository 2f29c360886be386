package io.throughline.admin;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.shard.FailureKind;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.statement.CommitGuard;
import io.throughline.mapstore.statement.DurableStatement;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stores entries of missing partitions with a member's statement and checks of durability. Nobody else can read or write those
 * partitions, so there is no cache to tell and no writer to fence. The caller repeats what fails. Thread-safe.
 */
public final class MissingRowsWriter implements AutoCloseable {

    private static final int BATCH_BYTES = 8 << 20;

    private static final String ONLY_WHILE_MISSING =
            "SELECT set_config('throughline.may_write', 'false', true) WHERE NOT ?::integer[] <@ throughline.missing_partitions()";

    private static final String UNCHANGED = "no row was changed";

    private record Entry(Object key, Object value, Lifetime lifetime, CompletableFuture<Boolean> written) {}

    private record Row(RowWrite write, Lifetime lifetime, CompletableFuture<Boolean> written) {}

    private final Table table;
    private final GridConfig config;
    private final Supplier<Placement> routes;
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(Daemons.named("import-missing"));

    /** Only the thread uses them. */
    private final Map<String, Connection> primaries = new HashMap<>();

    /** Connects to nothing before the first write. */
    public MissingRowsWriter(GridConfig config, Table table, Supplier<Placement> routes) {
        this.table = table;
        this.config = config;
        this.routes = routes;
    }

    public int partitionOf(Object key) {
        return KeyPartition.of(table.keyType(), key, config.partitions());
    }

    /** Completes {@code written} when the row is durable. No two entries with the same key may be under way. */
    public void write(Object key, Object value, Lifetime lifetime, CompletableFuture<Boolean> written) {
        waiting.add(new Entry(key, value, lifetime, written));
        thread.execute(() -> nextBatches().forEach(this::store));
    }

    private Map<String, List<Row>> nextBatches() {
        Map<String, List<Row>> byShard = new HashMap<>();
        for (long bytes = 0; bytes < BATCH_BYTES && !waiting.isEmpty(); ) {
            Entry entry = waiting.remove();
            try {
                int partition = partitionOf(entry.key());
                String shard = routes.get().shardMap().shardOf(partition);
                RowAddress address = RowAddress.of(Verb.PUT, table, entry.key(), partition, shard);
                ColumnValue value = address.check(entry.value());
                Expiry expiry = new Expiry(
                        Expiry.Change.WITH_VALUE,
                        TimeToLive.ofHazelcast(entry.lifetime().ttlMillis()),
                        TimeToLive.ofHazelcast(entry.lifetime().maxIdleMillis()));
                byShard.computeIfAbsent(shard, first -> new ArrayList<>())
                        .add(new Row(new RowWrite(address, value, null, expiry), entry.lifetime(), entry.written()));
                bytes += value.bytes();
            } catch (RuntimeException failure) {
                entry.written().completeExceptionally(failure);
            }
        }
        return byShard;
    }

    private void store(String shard, List<Row> rows) {
        try {
            Optional<String> doubt = commit(connectionTo(shard), rows);
            if (doubt.isEmpty()) {
                rows.forEach(row -> row.written().complete(true));
            } else if (doubt.get().equals(UNCHANGED)) {
                fail(
                        rows,
                        put -> put.refused(
                                ErrorCode.DATABASE_REFUSED,
                                "its partition was reopened during the import",
                                "If you go on, the import overwrites what applications have written since.",
                                null));
            } else {
                fail(
                        rows,
                        put -> put.unknown(
                                ErrorCode.NOT_REPLICATED,
                                doubt.get(),
                                "Go on when the shard's replication is back.",
                                null));
            }
        } catch (SQLException failure) {
            disconnect(shard);
            if (FailureKind.of(failure) != FailureKind.ROW) {
                fail(
                        rows,
                        put -> put.unknown(
                                ErrorCode.SHARD_UNAVAILABLE,
                                String.valueOf(failure.getMessage()),
                                "An import into a missing partition must reach the shard's primary.",
                                failure));
            } else if (rows.size() > 1) {
                rows.forEach(row -> store(shard, List.of(row)));
            } else {
                String what =
                        "PostgreSQL refused it with SQLState " + failure.getSQLState() + ": " + failure.getMessage();
                fail(
                        rows,
                        put -> put.refused(
                                ErrorCode.DATABASE_REFUSED, what, FailureKind.wayOutOfRefusal(failure), failure));
            }
        } catch (RuntimeException failure) {
            disconnect(shard);
            rows.forEach(row -> row.written().completeExceptionally(failure));
        }
    }

    private Optional<String> commit(Connection primary, List<Row> rows) throws SQLException {
        List<RowWrite> writes = rows.stream()
                .map(Row::write)
                .sorted(Comparator.comparing(write -> write.address().key()))
                .toList();
        Sql put = Sql.of(ONLY_WHILE_MISSING)
                .withArray(
                        "int4",
                        writes.stream()
                                .map(write -> write.address().partition())
                                .toArray())
                .then(table.batches().put(writes));
        List<RowWrite> asTheMap = rows.stream()
                .filter(row -> row.lifetime().maxIdleMillis() == EntryEnd.OF_THE_MAP)
                .map(Row::write)
                .toList();
        if (table.has(Table.Trait.PLAIN) && !asTheMap.isEmpty()) {
            put.then(table.lifetimes().leaveIncomplete(asTheMap));
        }
        CommitGuard guard = CommitGuard.of(config).forRoleOf(primary);
        return new DurableStatement(guard, table.name()).write(primary, put, Optional.of(UNCHANGED));
    }

    private static void fail(List<Row> rows, Function<RowOperation, ThroughlineException> error) {
        rows.forEach(row -> row.written()
                .completeExceptionally(error.apply(row.write().address().operation(Verb.PUT))));
    }

    private Connection connectionTo(String name) throws SQLException {
        Connection primary = primaries.get(name);
        if (primary == null) {
            ShardConfig shard = routes.get().shardsFor(config).stream()
                    .filter(each -> each.name().equals(name))
                    .findAny()
                    .orElseThrow();
            primary = new ShardConnections(
                            config.database().name(),
                            config.database().credentials(),
                            config.connections(),
                            "throughline grid")
                    .primaryOf(shard)
                    .getConnection();
            primaries.put(name, primary);
        }
        return primary;
    }

    private void disconnect(String shard) {
        Connection primary = primaries.remove(shard);
        try {
            if (primary != null) {
                primary.close();
            }
        } catch (SQLException broken) {
            // The server ends the session by itself.
        }
    }

    @Override
    public void close() {
        thread.execute(() -> List.copyOf(primaries.keySet()).forEach(this::disconnect));
        thread.shutdown();
    }
}
