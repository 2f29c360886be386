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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the shards that a grid has now, beginning with those of a file that may be out of date. Thread-safe. */
public final class StoredShards {

    private static final Logger log = LoggerFactory.getLogger(StoredShards.class);

    private static final int MOST_TRIES = 10;
    private static final Found NOTHING = new Found(null, LostShards.NONE);

    /** @param absence null if a shard of any grid has answered */
    private record Answer(
            String shard, GridRecord record, @Nullable String absence) {}

    /** @param routes the newest of the shards that answer */
    private record Found(@Nullable Placement routes, LostShards lost) {

        boolean hasRemoved(ShardConfig shard) {
            return routes != null && routes.removed().contains(shard.name());
        }
    }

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
        return configOf(search());
    }

    /** As {@link #configToCheck}, without the {@linkplain LostShards lost shards}. */
    public GridConfig configToStart() {
        Found found = search();
        return found.lost().leaveOut(configOf(found));
    }

    private GridConfig configOf(Found found) {
        return file.withShards(shardsToAsk(Optional.ofNullable(found.routes())));
    }

    public LostShards lost() {
        return search().lost();
    }

    /** Returns the newest routes of the shards that answer. It asks all at once, and does not wait for a removed shard. */
    public Optional<Placement> routes() {
        return Optional.ofNullable(search().routes());
    }

    private Found search() {
        CompletionService<Answer> answers =
                new ExecutorCompletionService<>(Daemons.threadPerTask("throughline-shard-search"));
        Set<String> asked = new HashSet<>();
        Map<String, GridRecord> records = new HashMap<>();
        Map<String, String> absent = new HashMap<>();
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
                return newest.map(routes -> new Found(routes, LostShards.among(absent, routes, file)))
                        .orElse(NOTHING);
            }
            for (ShardConfig shard : awaited) {
                if (asked.add(shard.name())) {
                    var unused = answers.submit(() -> ask(shard));
                }
            }
            try {
                Answer answer = answers.take().get();
                records.put(answer.shard(), answer.record());
                if (answer.absence() != null) {
                    absent.put(answer.shard(), answer.absence());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Found(newest.orElse(null), LostShards.NONE);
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

    /** Hosts that lead to another shard, or to damaged records, do not count as absent. A member would believe their routes. */
    private Answer ask(ShardConfig shard) {
        boolean connected = false;
        try (Connection connection =
                connector.connections().primaryOf(shard).evenIfReadOnly().getConnection()) {
            connected = true;
            GridRecord record = GridTables.read(connection);
            return new Answer(
                    shard.name(),
                    record.isOf(shard.name()) ? record : GridRecord.NONE,
                    record.identity().isPresent() ? null : "its database belongs to no grid");
        } catch (SQLException e) {
            log.debug("{} does not say which shards the grid has", shard.name(), e);
            return new Answer(shard.name(), GridRecord.NONE, connected ? null : SqlReason.of(e));
        }
    }

    /**
     * Runs work with a session on each shard, and runs it again if it is refused and the grid turns out to have other shards. The work must
     * call {@link GridAgreement#refuseOtherVersions} before it changes anything. It gets neither settings nor sessions of {@linkplain
     * LostShards lost shards}.
     */
    public <T> T withSessions(BiFunction<GridConfig, ShardSessions, T> work) {
        return withSessions(true, work);
    }

    /** @param withoutLost false if the work needs the shards without partitions too */
    public <T> T withSessions(boolean withoutLost, BiFunction<GridConfig, ShardSessions, T> work) {
        Supplier<Found> search = withoutLost ? this::search : () -> new Found(search().routes(), LostShards.NONE);
        Found found = file.resharding() ? search.get() : NOTHING;
        for (int tries = 1; ; tries++) {
            GridConfig config = found.lost().leaveOut(configOf(found));
            Set<ShardConfig> givenUp = new HashSet<>();
            Predicate<ShardConfig> needless = shard -> {
                Found now = search.get();
                return (now.hasRemoved(shard) || now.lost().names().contains(shard.name())) && givenUp.add(shard);
            };
            try (ShardSessions sessions = connector.open(config.shards(), needless)) {
                sessions.leaveOut(found.lost());
                return work.apply(config, sessions);
            } catch (StartRefusedException refused) {
                Set<String> lostBefore = found.lost().names();
                found = search.get();
                // A shard that was given up may have answered since.
                boolean same = givenUp.isEmpty()
                        && found.lost().names().equals(lostBefore)
                        && found.lost().leaveOut(configOf(found)).shards().equals(config.shards());
                if (same || tries == MOST_TRIES) {
                    throw refused;
                }
            }
        }
    }
}
