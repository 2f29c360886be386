package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.table.open.MemberTables;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the users' tables when a member starts, and repeats that until all of its maps are in service. Thread-safe. */
public final class TableWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TableWatch.class);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(2);

    private final GridConfig config;
    private final MemberTables tables;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean started;

    private TableWatch(GridConfig config) {
        this.config = config;
        this.tables = new MemberTables(config);
    }

    /**
     * Checks each table once.
     *
     * @throws io.throughline.mapstore.StartRefusedException if a shard does not answer within {@code connections.start-timeout}
     */
    public static TableWatch open(GridConfig config) {
        TableWatch watch = new TableWatch(config);
        config.shards().forEach(shard -> watch.check(shard, config.connections().startTimeout()));
        return watch;
    }

    public MemberTables tables() {
        return tables;
    }

    /** Logs the maps that are out of service, and begins to repeat their checks in the background. */
    public void start() {
        started = true;
        tables.outages().forEach(TableWatch::logOutage);
        for (ShardConfig shard : config.shards()) {
            if (hasOutage(shard)) {
                Daemons.start("throughline-" + shard.name() + "-tables", () -> repeat(shard));
            }
        }
    }

    private boolean hasOutage(ShardConfig shard) {
        return UserTables.of(shard.name(), config.maps()).stream().anyMatch(map -> tables.isOutOfService(map.name()));
    }

    private void repeat(ShardConfig shard) {
        PeriodicTask task = new PeriodicTask("checks your tables on " + shard.name());
        try {
            while (hasOutage(shard) && !closed.await(BETWEEN_CHECKS.toMillis(), TimeUnit.MILLISECONDS)) {
                task.run(() -> checkAgain(shard));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkAgain(ShardConfig shard) {
        try {
            check(shard, Duration.ZERO);
        } catch (RuntimeException failure) {
            log.warn(
                    "The tables on {} could not be checked again: {}",
                    shard.name(),
                    String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)));
        }
    }

    private void check(ShardConfig shard, Duration patience) {
        if (!hasOutage(shard)) {
            return;
        }
        try (ShardSessions sessions = SchemaCheck.connector(config, patience).open(List.of(shard))) {
            MapChecks checks = sessions.on(
                    shard.name(),
                    "looking at your tables",
                    connection -> MapChecks.on(connection, config, shard.name()));
            checks.faults().forEach((map, faults) -> explain(shard, map, faults));
            for (GridMapConfig map : checks.usable()) {
                if (!tables.isOutOfService(map.name())) {
                    continue;
                }
                List<String> faults = sessions.on(
                        shard.name(), "creating triggers", connection -> createTriggers(connection, shard, map));
                if (faults.isEmpty()) {
                    tables.putInService(map);
                    log.info("Map {} is in service on the table {}", map.name(), map.table());
                } else {
                    explain(shard, map.name(), faults);
                }
            }
        }
    }

    /** Does for one table what the member's migration could not, and returns why that has failed. */
    private List<String> createTriggers(Connection member, ShardConfig shard, GridMapConfig map) throws SQLException {
        MigrationConfig migration = config.migration();
        if (migration == null
                || !map.isWatched()
                || FeedTriggers.missing(member, map).isEmpty()) {
            return List.of();
        }
        ShardConnections connections = new ShardConnections(
                config.database().name(), migration.credentials(), config.connections(), "throughline migration");
        try (Connection owner = connections.primaryOf(shard).getConnection()) {
            return new FeedTriggers(config, shard.name(), null).createLate(owner, map);
        } catch (SQLException failure) {
            return List.of(map.setting() + ": role " + migration.credentials().user()
                    + " could not create the triggers: " + SqlReason.of(failure) + ". Run grid-member migrate");
        }
    }

    private void explain(ShardConfig shard, String map, List<String> faults) {
        // Clients read only the first line of an error.
        String reason = shard.name() + ": " + String.join(". ", faults).replaceAll("\\s*\\R\\s*", " ");
        if (tables.explain(map, reason) && started) {
            logOutage(map, reason);
        }
    }

    private static void logOutage(String map, String reason) {
        log.error("Map {} is out of service until this is corrected: {}", map, reason);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
