package io.throughline.cli.movein;

import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.shards.ServerErrors;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.direct.KeyPartition;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.InterceptorMarks;
import io.throughline.mapstore.table.JsonFilter;
import io.throughline.mapstore.table.JsonIndexes;
import io.throughline.mapstore.table.RowDigest;
import io.throughline.mapstore.table.Selection;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the grid's side from the primaries. That shows what is really stored, renews no idle time, and fills no memory. For one thread. */
final class GridRows implements AutoCloseable {

    private static final int ANSWER_SECONDS = 60;
    private static final Duration PAUSE = Duration.ofMillis(250);

    private interface Query<T> {
        T run(Connection primary) throws SQLException;
    }

    private final GridConfig config;
    private final Duration patience;
    private final Map<ShardConfig, Connection> open = new HashMap<>();
    private @Nullable Routes routes;

    GridRows(GridConfig config, Duration patience) {
        this.config = config;
        this.patience = patience;
    }

    /** @throws CommandFailed if the table contradicts throughline.yaml */
    void check(Table table) {
        on(config.shards().get(0), primary -> {
            ShardExpiry.check(primary, table);
            return true;
        });
    }

    boolean hasInterceptor(String map) {
        return on(config.shards().get(0), primary -> new InterceptorMarks().has(primary, map));
    }

    Map<Key, RowDigest> digests(Table table, List<Key> keys) {
        Routes known = routes == null ? on(config.shards().get(0), primary -> Routes.read(primary, config)) : routes;
        routes = known;
        Map<String, List<Key>> byShard = keys.stream()
                .collect(Collectors.groupingBy(key -> known.shardOf(
                        table.map(), KeyPartition.of(table.keyType(), key.toObject(), config.partitions()))));
        Map<Key, RowDigest> found = new HashMap<>();
        for (ShardConfig shard : config.shards()) {
            List<Key> own = byShard.get(shard.name());
            if (own != null) {
                found.putAll(on(shard, primary -> RowDigest.read(primary, table, own)));
            }
        }
        return found;
    }

    /** No query is open while a page is being used. */
    void readKeys(Table table, Consumer<List<Key>> pages) {
        for (ShardConfig shard : config.shards()) {
            for (List<Key> page = keysAfter(shard, table, null);
                    !page.isEmpty();
                    page = keysAfter(shard, table, page.get(page.size() - 1))) {
                pages.accept(page);
            }
        }
    }

    private List<Key> keysAfter(ShardConfig shard, Table table, @Nullable Key last) {
        return on(shard, primary -> {
            List<Key> page = new ArrayList<>();
            table.scans(Integer.MAX_VALUE)
                    .readInOrder(
                            primary,
                            new Selection(false, null, JsonFilter.NONE, new JsonIndexes()),
                            last,
                            row -> page.add(row.key()) && page.size() < SourceMap.PAGE_KEYS,
                            SourceMap.PAGE_KEYS);
            return page;
        });
    }

    /** Asks again on a new connection after a failure, so that a failover is only a pause. */
    private <T> T on(ShardConfig shard, Query<T> query) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                Connection primary = open.get(shard);
                if (primary == null) {
                    primary = NodeConnections.of(config).primary(shard, ANSWER_SECONDS);
                    open.put(shard, primary);
                    primary.setAutoCommit(false);
                }
                T answer = query.run(primary);
                primary.commit();
                return answer;
            } catch (SQLException e) {
                close();
                if (ServerErrors.isLasting(e) || System.nanoTime() - deadline > 0) {
                    throw new CommandFailed(
                            ExitCode.FAILED,
                            "The rows of " + shard.name() + " cannot be read: " + Sentence.of(ServerErrors.explain(e)),
                            e);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    @Override
    public void close() {
        for (Connection connection : open.values()) {
            try {
                connection.close();
            } catch (SQLException broken) {
                // The connection has only read, so nothing is lost with it.
            }
        }
        open.clear();
    }
}
