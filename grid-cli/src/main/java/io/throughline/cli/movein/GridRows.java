package io.throughline.cli.movein;

import io.throughline.cli.shards.KnownRoutes;
import io.throughline.cli.shards.ShardExpiry;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.table.InterceptorMarks;
import io.throughline.mapstore.table.JsonFilter;
import io.throughline.mapstore.table.JsonIndexes;
import io.throughline.mapstore.table.RowDigest;
import io.throughline.mapstore.table.Selection;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the grid's side from the primaries. That shows what is really stored, renews no idle time, and fills no memory. For one thread. */
final class GridRows implements AutoCloseable {

    private static final int ANSWER_SECONDS = 60;

    /** The keys of some partitions that are still to be read. */
    private record Rest(
            @Nullable Set<Integer> partitions, @Nullable Key after) {}

    private final GridConfig config;
    private final KnownRoutes routes;
    private final Map<String, Connection> open = new HashMap<>();

    GridRows(GridConfig config, Duration patience) {
        this.config = config;
        this.routes = new KnownRoutes(config, patience);
    }

    /** @throws CommandFailed if the table contradicts throughline.yaml */
    void check(Table table) {
        onOneShard(table, primary -> {
            ShardExpiry.check(primary, table);
            return true;
        });
    }

    boolean hasInterceptor(String map) {
        return onOneShard(Tables.of(config.map(map).orElseThrow()), primary -> InterceptorMarks.has(primary, map));
    }

    Map<Key, RowDigest> digests(Table table, List<Key> keys) {
        Map<Integer, List<Key>> byPartition = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> KeyPartition.of(table.keyType(), key.toObject(), config.partitions())));
        Map<Key, RowDigest> found = new HashMap<>();
        routes.read(table, byPartition.keySet(), share -> {
                    List<Key> own = share.partitions().stream()
                            .flatMap(partition -> byPartition.getOrDefault(partition, List.of()).stream())
                            .toList();
                    return on(share, primary -> RowDigest.read(primary, table, own));
                })
                .forEach(found::putAll);
        return found;
    }

    /** No query is open while a page is being used. */
    void readKeys(Table table, Consumer<List<Key>> pages) {
        Deque<Rest> unread = new ArrayDeque<>(List.of(new Rest(null, null)));
        while (!unread.isEmpty()) {
            Rest rest = unread.pop();
            for (Map.Entry<Share, List<Key>> page : routes.read(
                    table, rest.partitions(), share -> Map.entry(share, keysAfter(share, table, rest.after())))) {
                List<Key> keys = page.getValue();
                if (!keys.isEmpty()) {
                    pages.accept(keys);
                    unread.push(new Rest(page.getKey().partitions(), keys.get(keys.size() - 1)));
                }
            }
        }
    }

    private List<Key> keysAfter(Share share, Table table, @Nullable Key last) throws SQLException {
        return on(share, primary -> {
            List<Key> page = new ArrayList<>();
            table.scans(Integer.MAX_VALUE)
                    .readInOrder(
                            primary,
                            new Selection(false, null, JsonFilter.NONE, new JsonIndexes()),
                            last,
                            row -> !KnownRoutes.includes(share, table, row.key())
                                    || (page.add(row.key()) && page.size() < SourceMap.PAGE_KEYS),
                            SourceMap.PAGE_KEYS);
            return page;
        });
    }

    private <T> T onOneShard(Table table, Share.Query<T> query) {
        return routes.read(table, Set.of(0), share -> on(share, query)).get(0);
    }

    /** After a failure, the next try gets a new connection. */
    private <T> T on(Share share, Share.Query<T> query) throws SQLException {
        try {
            Connection primary = open.get(share.shard());
            if (primary == null) {
                primary = routes.primary(share, ANSWER_SECONDS);
                open.put(share.shard(), primary);
            }
            return share.read(primary, query);
        } catch (SQLException e) {
            close();
            throw e;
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
