package io.throughline.bench.load.proof;

import io.throughline.admin.CurrentShards;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.NodeConnections;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.routing.RoutesTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads which shards the grid has now, and which of them serves which partition. */
record ShardMapReader(NodeConnections connections, GridConfig config) {

    private static final int ANSWER_SECONDS = 10;

    /** @param version of the routes, or 0 if partitions cannot move */
    record Layout(long version, List<ShardConfig> shards, Routes routes) {}

    /** @throws NotProvenException if no shard answers by then */
    Layout read(long deadlineNanos) throws InterruptedException {
        while (true) {
            Optional<Layout> map = newest(config).or(this::fromAnyShard).or(this::throughChangedFile);
            if (map.isPresent()) {
                return map.get();
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new NotProvenException(
                        "No shard of " + config.file() + " answers, so nothing could be compared with its rows.");
            }
            Thread.sleep(500);
        }
    }

    private static Optional<Layout> newest(GridConfig file) {
        return CurrentShards.routes(file)
                .map(stored -> new Layout(
                        stored.version(),
                        stored.shardsFor(file),
                        new Routes(stored.shardMap(), file.shardsOfUserTables())));
    }

    /** All the shards with which the load began may have been removed. */
    private Optional<Layout> throughChangedFile() {
        try {
            return newest(config.withShards(RunningGrid.read(config.file()).shards()));
        } catch (CommandFailed unreadable) {
            return Optional.empty();
        }
    }

    private Optional<Layout> fromAnyShard() {
        return config.shards().stream()
                .map(this::from)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Layout> from(ShardConfig shard) {
        try (Connection connection = connections.primary(shard, ANSWER_SECONDS)) {
            Layout fixed = new Layout(0, config.shards(), Routes.read(connection, config));
            return RoutesTable.read(connection).isPresent() ? newest(config) : Optional.of(fixed);
        } catch (SQLException down) {
            return Optional.empty();
        }
    }
}
