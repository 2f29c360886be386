package io.throughline.mapstore.feature.feed;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.ChangeNotes;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.TableCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's thread that polls one shard for changes, and passes them to the {@link TableLeases}.
 *
 * <p>A poll proves the earliest of three moments: when it was sent, when the catalog was last found unchanged, and the member's last
 * heartbeat on the polled server. The heartbeat waits for the quorum, so a primary that has been replaced proves nothing new.
 */
final class ChangeFeed implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(ChangeFeed.class);

    /** A change waits half of this on average. Waking the member and the server is most of what an idle feed costs. */
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(40);

    private static final Duration AFTER_FAILURE = Duration.ofMillis(250);
    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The member's heartbeats may be going to a new primary. */
    private static final long LONGEST_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ShardPool pool;
    private final DataSource primary;
    private final FeedMember member;
    private final FeedRoutes routes;
    private final FeedMeters meters;
    private final Map<String, TableLeases> tables = new LinkedHashMap<>();
    private final List<Sampler> samplers = new ArrayList<>();
    private final Map<String, TableCatalog> catalogs = new LinkedHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private long lookedNanos;
    private long lookedMillis;
    private volatile long provenMillis = System.currentTimeMillis();
    private volatile long incompleteNanos = System.nanoTime();
    private volatile String problem = "the feed has not started yet";
    private String logged = "";

    ChangeFeed(
            ShardPool pool,
            DataSource primary,
            List<Supplier<Table>> watched,
            int partitions,
            FeedRoutes routes,
            FeedMember member,
            MeterRegistry registry) {
        this.pool = pool;
        this.primary = primary;
        this.member = member;
        this.routes = routes;
        this.meters = FeedMeters.of(registry, pool.shard(), this::lagSeconds);
        watched.forEach(table -> {
            TableLeases leases = new TableLeases(table, partitions, member, meters.leasesEnded()::increment);
            tables.put(table.get().config().declaredAs(), leases);
            if (table.get().config().keepsEntries()) {
                samplers.add(new Sampler(leases, member, meters));
            }
        });
    }

    /** Registers the metrics of a shard without a feed, so that alerts and dashboards are the same for every grid. */
    static void meterAbsent(String shard, MeterRegistry registry) {
        FeedMeters.of(registry, shard, () -> 0);
    }

    @Override
    public void start() {
        Daemons.start("throughline-" + pool.shard() + "-feed", this::run);
    }

    /** Returns the leases of the watched tables, by the names or patterns of their maps. */
    Map<String, TableLeases> tables() {
        return Collections.unmodifiableMap(tables);
    }

    /** Tells whether all partitions of this member have been leased for this long. */
    boolean hasLeasedFor(Duration time) {
        return problem.isEmpty() && System.nanoTime() - incompleteNanos > time.toNanos();
    }

    FeedStatus status() {
        double lag = lagSeconds();
        String why = problem.isEmpty() && lag > TimeUnit.NANOSECONDS.toSeconds(LONGEST_SILENCE_NANOS)
                ? "the shard does not answer or commit, or this member hears no majority"
                : problem;
        return new FeedStatus(
                pool.shard(), lag, why, (long) meters.leasesEnded().count(), (long)
                        meters.mismatches().count());
    }

    private double lagSeconds() {
        return (System.currentTimeMillis() - provenMillis) / 1000.0;
    }

    private void run() {
        PeriodicTask task = new PeriodicTask("follows the change feed of " + pool.shard());
        while (pause(AFTER_FAILURE)) {
            task.run(this::connectAndFollow);
        }
    }

    private void connectAndFollow() {
        if (!member.serves()) {
            return;
        }
        try (ChangeReader reader = new ChangeReader(primary.getConnection())) {
            // A load over an older connection could still reach a former primary, and its row would be kept.
            pool.renewAll();
            follow(reader);
        } catch (SQLException failure) {
            report(
                    "42P01".equals(failure.getSQLState())
                            ? "the feed's table is missing. Run grid-member migrate"
                            : "the feed cannot be read: " + failure.getMessage());
        } catch (RuntimeException | Error fault) {
            report("the feed has failed, and starts again: " + fault);
        }
        tables.values().forEach(TableLeases::endAll);
    }

    private void follow(ChangeReader reader) throws SQLException {
        while (!reader.start()) {
            report("a transaction that wrote before the feed began is still open or prepared");
            if (!pause(AFTER_FAILURE)) {
                return;
            }
        }
        look(reader.connection());
        long heardNanos = System.nanoTime();
        while (reader.isStarted() && System.nanoTime() - heardNanos < LONGEST_SILENCE_NANOS && pause(BETWEEN_POLLS)) {
            if (System.nanoTime() - lookedNanos > BETWEEN_LOOKS_NANOS || hasNewTable()) {
                look(reader.connection());
            } else if (!reader.mayHaveChanges()) {
                continue;
            }
            long sentMillis = System.currentTimeMillis();
            ChangeReader.Poll poll = reader.poll(member.uuid());
            Long version = poll.routesVersion();
            if (version != null && !routes.advanceTo(version, reader.connection())) {
                tables.values().stream().filter(TableLeases::followsMoves).forEach(TableLeases::endAll);
            }
            Duration age = poll.heartbeatAge();
            if (age != null) {
                heardNanos = Math.max(heardNanos, System.nanoTime() - age.toNanos());
            }
            apply(
                    poll,
                    age != null && reader.isStarted() && member.serves()
                            ? Math.min(sentMillis - age.toMillis(), lookedMillis)
                            : 0);
            reader.purge(ChangeNotes.RETENTION);
        }
    }

    /** A table has no catalog, and so no lease, until its map is in service. */
    private boolean hasNewTable() {
        return catalogs.size() < tables.size()
                && tables.entrySet().stream()
                        .anyMatch(table -> !catalogs.containsKey(table.getKey())
                                && table.getValue().table().outage() == null);
    }

    private void look(Connection connection) throws SQLException {
        lookedNanos = System.nanoTime();
        lookedMillis = System.currentTimeMillis();
        for (Map.Entry<String, TableLeases> table : tables.entrySet()) {
            if (table.getValue().table().outage() != null) {
                continue;
            }
            TableCatalog found =
                    TableCatalog.read(connection, table.getValue().table().config());
            if (!found.equals(catalogs.put(table.getKey(), found))) {
                table.getValue().endAll();
            }
        }
        samplers.forEach(Sampler::step);
    }

    private void apply(ChangeReader.Poll poll, long proven) {
        meters.changes().increment(poll.changes().size());
        Map<String, List<ChangeReader.Change>> changes =
                poll.changes().stream().collect(Collectors.groupingBy(ChangeReader.Change::table));
        List<String> unwatched = new ArrayList<>();
        catalogs.forEach((map, catalog) -> {
            TableLeases leases = Objects.requireNonNull(tables.get(map));
            String name = leases.table().name();
            boolean watched = catalog.watched();
            if (!watched) {
                unwatched.add(name);
            }
            List<ChangeReader.Change> ofTable = poll.complete()
                    ? changes.getOrDefault(name, List.of())
                    : List.of(new ChangeReader.Change(name, null, null));
            if (!leases.apply(ofTable, routes.served(), watched ? proven : 0) || proven == 0) {
                incompleteNanos = System.nanoTime();
            }
        });
        if (unwatched.isEmpty()) {
            provenMillis = Math.max(provenMillis, proven);
            report("");
        } else {
            report("the triggers on " + String.join(", ", unwatched)
                    + " are missing or do not fire for every write. Run grid-member migrate,"
                    + " or the statements that doctor prints");
        }
    }

    private void report(String now) {
        problem = now;
        if (now.equals(logged) || closed.getCount() == 0) {
            return;
        }
        logged = now;
        if (now.isEmpty()) {
            log.info("Changes by others on {} are seen at once again", pool.shard());
        } else {
            log.warn("Changes by others on {} are seen only after the time to live, because {}", pool.shard(), now);
        }
    }

    /** Returns false when the feed is closed. */
    private boolean pause(Duration time) {
        try {
            return !closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
