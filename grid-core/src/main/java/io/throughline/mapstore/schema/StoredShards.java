package io.throughline.mapstore.schema;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Placement;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the shards that a grid has now, beginning with those of a file that may be out of date. Thread-safe. */
public final class StoredShards {

    private static final Logger log = LoggerFactory.getLogger(StoredShards.class);

    private static final int MOST_TRIES = 10;

    private final GridConfig file;
    private final StartConnector connector;

    /** Asks with the role under {@code database}. */
    public StoredShards(GridConfig file) {
        this(file, SchemaCheck.connector(file, Duration.ZERO));
    }

    public StoredShards(GridConfig file, StartConnector connector) {
        this.file = file;
        this.connector = connector;
    }

    /** Returns the file's settings with the grid's shards, or unchanged if no shard with routes answers. */
    public GridConfig config() {
        return routes().map(routes -> file.withShards(routes.shardsFor(file))).orElse(file);
    }

    /** Also keeps those of the file's shards that the grid never had, so that a check refuses them. */
    public GridConfig configToCheck() {
        return file.withShards(shardsToAsk(routes()));
    }

    /** Returns the newest routes of the shards that answer. It asks all at once, and does not wait for a removed shard. */
    public Optional<Placement> routes() {
        CompletionService<Map.Entry<String, GridRecord>> answers =
                new ExecutorCompletionService<>(Daemons.threadPerTask("throughline-shard-search"));
        Set<String> asked = new HashSet<>();
        Map<String, GridRecord> records = new HashMap<>();
        while (true) {
            Optional<Placement> newest = GridRecord.newest(records.values());
            List<ShardConfig> awaited = shardsToAsk(newest).stream()
                    .filter(shard -> !records.containsKey(shard.name()))
                    .toList();
            boolean fixed = !file.resharding()
                    && newest.isEmpty()
                    && records.values().stream()
                            .anyMatch(record -> record.identity().isPresent());
            if (awaited.isEmpty() || fixed) {
                return newest;
            }
            for (ShardConfig shard : awaited) {
                if (asked.add(shard.name())) {
                    var unused = answers.submit(() -> Map.entry(shard.name(), ask(shard)));
                }
            }
            try {
                Map.Entry<String, GridRecord> answer = answers.take().get();
                records.put(answer.getKey(), answer.getValue());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return newest;
            } catch (ExecutionException e) {
                throw new StartRefusedException("The grid's shards cannot be found: " + e.getCause(), e);
            }
        }
    }

    private List<ShardConfig> shardsToAsk(Optional<Placement> newest) {
        return newest.map(routes -> Stream.concat(file.shards().stream(), routes.shardsFor(file).stream())
                        .distinct()
                        .filter(shard -> !routes.removed().contains(shard.name()))
                        .toList())
                .orElse(file.shards());
    }

    private GridRecord ask(ShardConfig shard) {
        try (Connection connection =
                connector.connections().primaryOf(shard).evenIfReadOnly().getConnection()) {
            GridRecord record = GridTables.read(connection);
            return record.isOf(shard.name()) ? record : GridRecord.NONE;
        } catch (SQLException e) {
            log.debug("{} does not say which shards the grid has", shard.name(), e);
            return GridRecord.NONE;
        }
    }

    /**
     * Runs work with a session on each shard, and runs it again if it is refused and the grid turns out to have other shards. The work must
     * call {@link GridAgreement#refuseOtherVersions} before it changes anything.
     */
    public <T> T withSessions(BiFunction<GridConfig, ShardSessions, T> work) {
        GridConfig config = file.resharding() ? configToCheck() : file;
        for (int tries = 1; ; tries++) {
            List<ShardConfig> tried = config.shards();
            try (ShardSessions sessions = connector.open(tried, this::isRemoved)) {
                return work.apply(config, sessions);
            } catch (StartRefusedException refused) {
                config = configToCheck();
                if (config.shards().equals(tried) || tries == MOST_TRIES) {
                    throw refused;
                }
            }
        }
    }

    private boolean isRemoved(ShardConfig shard) {
        return routes().filter(routes -> routes.removed().contains(shard.name()))
                .isPresent();
    }
}
