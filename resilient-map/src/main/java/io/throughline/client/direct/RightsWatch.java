package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.shard.SchemaVersion;
import io.throughline.mapstore.table.RowAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a user's rights from every shard once a second, and refuses a forbidden call before it is sent anywhere. Thread-safe. */
final class RightsWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RightsWatch.class);

    private final ClientShards shards;
    private final Map<DirectShard, Future<?>> readings = new HashMap<>();
    private final BooleanSupplier reachesMembers;
    private final ScheduledThreadPoolExecutor threads;

    RightsWatch(ClientShards shards, BooleanSupplier reachesMembers) {
        this.shards = shards;
        this.reachesMembers = reachesMembers;

        this.threads = new ScheduledThreadPoolExecutor(
                1, Daemons.named("throughline-client-rights"), new ThreadPoolExecutor.DiscardPolicy());
    }

    /**
     * Returns once every shard was asked and one has answered.
     *
     * @throws StartRefusedException if a shard refuses the login or lacks a schema migration, or if none answers in time
     */
    void start(Duration patience) {
        Deadline end = Deadline.after(patience);
        Backoff backoff = new Backoff();
        for (List<String> failures = askAll(); failures.size() == shards.all().size(); failures = askAll()) {
            if (end.hasPassed() || Thread.currentThread().isInterrupted()) {
                throw new StartRefusedException("No shard has answered within " + patience.toSeconds()
                        + " s (connections.start-timeout). Start one, or correct its hosts:\n  "
                        + String.join("\n  ", failures));
            }
            backoff.pause();
        }
        shards.onChange(this::watchAll);
    }

    private void watchAll() {
        Collection<DirectShard> all = shards.all();
        readings.entrySet()
                .removeIf(reading ->
                        !all.contains(reading.getKey()) && reading.getValue().cancel(false));
        // A silent shard must not hold up the others.
        threads.setCorePoolSize(all.size());
        for (DirectShard shard : all) {
            var unused = readings.computeIfAbsent(
                    shard, added -> threads.scheduleWithFixedDelay(reading(added), 1, 1, TimeUnit.SECONDS));
        }
    }

    private Runnable reading(DirectShard shard) {
        return new PeriodicTask("reads this user's rights on " + shard.name(), threads::isShutdown)
                .around(() -> ask(shard));
    }

    private List<String> askAll() {
        List<String> failures = new ArrayList<>();
        for (DirectShard shard : shards.all()) {
            try {
                shard.readRights();
            } catch (SQLException failure) {
                Denial denial = shard.rights().refusedLogin();
                if (denial != null) {
                    throw new StartRefusedException(
                            "[REFUSED " + ErrorCode.ACCESS_DENIED + "] " + denial.what() + ". " + denial.wayOut(),
                            failure);
                }
                if (SchemaVersion.REFUSED.equals(failure.getSQLState())) {
                    throw new StartRefusedException(
                            "Throughline may not start here:\n  " + shard.name() + ": " + SchemaVersion.OUTDATED,
                            failure);
                }
                failures.add(shard.name() + ": "
                        + Objects.requireNonNullElse(failure.getCause(), failure)
                                .getMessage());
            }
        }
        return failures;
    }

    private static void ask(DirectShard shard) {
        try {
            shard.readRights();
        } catch (SQLException | RuntimeException failure) {
            log.debug("The rights on {} could not be read, so the last ones stay in force.", shard.name(), failure);
        }
    }

    /** A user's table has its full name only once it was looked up. */
    void include(GridMapConfig userTable) {
        for (DirectShard shard : shards.all()) {
            if (userTable.isOn(shard.name())) {
                shard.rights().include(userTable);
                ask(shard);
            }
        }
    }

    /** As on a member, a right counts only if all shards of the map give it. */
    void require(RowAddress row, Verb verb) {
        for (DirectShard shard : shards.all()) {
            Denial denial = shard.rights().lastKnown(row.table(), verb);
            Denial login = shard.rights().refusedLogin();
            // A member goes on serving a connection whose password has changed since.
            if (denial == null && login != null && shard.name().equals(row.shard()) && !reachesMembers.getAsBoolean()) {
                denial = login;
            }
            if (denial != null) {
                throw row.operation(verb).refused(ErrorCode.ACCESS_DENIED, denial.what(), denial.wayOut(), null);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
