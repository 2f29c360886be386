package io.throughline.bench.load.proof;

import io.throughline.cli.shards.NodeConnections;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Routes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Reads which shard owns which partition from any primary, as it is the same on all. */
record ShardMapReader(NodeConnections connections, GridConfig config) {

    private static final int ANSWER_SECONDS = 10;

    /** @throws NotProvenException if no shard answers by then */
    Routes read(long deadlineNanos) throws InterruptedException {
        while (true) {
            Optional<Routes> map = fromAnyShard();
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

    private Optional<Routes> fromAnyShard() {
        return config.shards().stream()
                .map(this::from)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Routes> from(ShardConfig shard) {
        try (Connection connection = connections.primary(shard, ANSWER_SECONDS)) {
            return Optional.of(Routes.read(connection, config));
        } catch (SQLException down) {
            return Optional.empty();
        }
    }
}
