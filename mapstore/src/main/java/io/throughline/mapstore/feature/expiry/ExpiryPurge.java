package io.throughline.mapstore.feature.expiry;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.store.MemberShard;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.Table.Ends.ExpiredKey;
import io.throughline.mapstore.table.Table.Ends.Position;
import io.throughline.mapstore.table.Table.Ends.Waiting;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the expired rows of this member's partitions on one shard, and has their partitions remove them. Each shard has its own thread,
 * so a failing shard delays no other. Reads never depend on the purge, because they leave out expired rows themselves. After
 * the member's start, some rows wait for their application ({@link AwaitedMaps}).
 */
final class ExpiryPurge implements MemberShard.Task {

    private static final Logger log = LoggerFactory.getLogger(ExpiryPurge.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Longer than a write takes to fail. Only an operation that Hazelcast has dropped gets no answer by then. */
    private static final Duration LONGEST_STEP = Duration.ofMinutes(2);

    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);

    /** One step's rows share the write lane with the application's puts, and their values pass through the heap. */
    private static final int ROWS_EACH_STEP = 1_000;

    private static final long BYTES_EACH_STEP = 4 << 20;

    /** A search reads past all rows that wait. A rest of so many times its duration keeps a large backlog from occupying the shard. */
    private static final int REST_FOR_EACH_SEARCH = 10;

    private static final Duration LONGEST_REST = Duration.ofSeconds(10);

    private final ShardPool pool;
    private final List<Table> tables;
    private final Supplier<List<Integer>> partitions;
    private final RowEnds ends;
    private final AwaitedMaps awaited;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Deadline nextWarning = Deadline.now();

    /**
     * @param tables those with {@code entry-ttl: row}
     * @param partitions returns the partitions that this member may write now
     */
    ExpiryPurge(
            ShardPool pool, List<Table> tables, Supplier<List<Integer>> partitions, RowEnds ends, AwaitedMaps awaited) {
        this.pool = pool;
        this.tables = tables;
        this.partitions = partitions;
        this.ends = ends;
        this.awaited = awaited;
    }

    @Override
    public void start() {
        Daemons.start("throughline-" + pool.shard() + "-expiry", this::run);
    }

    private void run() {
        List<Pass> passes = tables.stream().map(Pass::new).toList();
        PeriodicTask task =
                new PeriodicTask("purges the expired rows of " + pool.shard(), () -> closed.getCount() == 0);
        AtomicBoolean more = new AtomicBoolean();
        try {
            while (!closed.await(more.getAndSet(false) ? 0 : INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                task.run(() -> more.set(advance(passes)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether more rows may be due. */
    private boolean advance(List<Pass> passes) throws InterruptedException {
        Set<String> due = new DueTables(pool, tables).find();
        boolean more = false;
        for (Pass pass : passes) {
            more |= pass.advance(due.contains(pass.table.name()));
        }
        return more;
    }

    /** Goes through the expired rows of one table. A row that stays, for example because it is locked, is skipped until the next pass. */
    private final class Pass {

        private final Table table;
        private Set<ExpiredKey> tried = Set.of();
        private Position position = Position.FIRST;
        private long nextStep = System.nanoTime();
        private long lastSearchNanos;

        /** The maps whose lifetime an application may still add. */
        private final Set<String> unconfigured = new HashSet<>();

        private Waiting waiting = awaited.waiting();

        Pass(Table table) {
            this.table = table;
        }

        /** Returns whether more rows may be due. */
        boolean advance(boolean due) throws InterruptedException {
            long begin = System.nanoTime();
            if (begin - nextStep < 0) {
                return false;
            }
            boolean more = completeLifetimes();
            long searched = System.nanoTime() - begin;
            more |= step(due);
            if (!more && !(waiting.ages().isEmpty() && unconfigured.isEmpty())) {
                nextStep =
                        begin + Math.min(REST_FOR_EACH_SEARCH * (searched + lastSearchNanos), LONGEST_REST.toNanos());
            }
            return more;
        }

        /** Gives the rows that others have written into a plain map their ends. Returns whether more of them may be waiting. */
        private boolean completeLifetimes() {
            if (!table.has(Table.Trait.PLAIN)) {
                return false;
            }
            try (ShardConnection connection = pool.connect()) {
                unconfigured.removeIf(map -> !isUnconfigured(map));
                Set<String> leftOut = Set.copyOf(unconfigured);
                return table.lifetimes().complete(connection.jdbc(), partitions.get(), leftOut, this::lifetimeOf)
                        || unconfigured.size() > leftOut.size();
            } catch (SQLException | RuntimeException | Error failure) {
                warn(failure);
                return false;
            }
        }

        private boolean isUnconfigured(String map) {
            return awaited.isUnopened(map) && !ends.isConfigured(map);
        }

        private @Nullable Lifetime lifetimeOf(String map) {
            if (isUnconfigured(map)) {
                unconfigured.add(map);
                return null;
            }
            return ends.lifetimeOf(map);
        }

        /** Returns whether more rows may be waiting. */
        private boolean step(boolean due) throws InterruptedException {
            try {
                List<ExpiredKey> found = find(due);
                if (!awaited.accepts(found.stream().map(ExpiredKey::map).toList(), waiting)) {
                    return true;
                }
                List<ExpiredKey> fresh =
                        found.stream().filter(key -> !tried.contains(key)).toList();
                // Later steps need not read past the waiting rows before the first one that was found.
                String end = position.skipped() == 0 && !found.isEmpty()
                        ? found.get(0).end()
                        : position.end();
                position = new Position(end, position.skipped() + found.size() - fresh.size());
                List<ExpiredKey> taken = withinBytes(fresh);
                tried = new HashSet<>(taken);
                if (expire(taken) && (found.size() == ROWS_EACH_STEP || taken.size() < fresh.size())) {
                    return true;
                }
            } catch (SQLException | TimeoutException | RuntimeException | Error failure) {
                warn(failure);
            }
            tried = Set.of();
            position = Position.FIRST;
            return false;
        }

        private List<ExpiredKey> find(boolean due) throws SQLException {
            List<Integer> owned = due ? partitions.get() : List.of();
            if (owned.isEmpty()) {
                waiting = awaited.waiting();
                lastSearchNanos = 0;
                return List.of();
            }
            try (ShardConnection connection = pool.connect()) {
                Waiting before = waiting;
                waiting = awaited.waiting();
                if (!waiting.ages().keySet().containsAll(before.ages().keySet())) {
                    position = Position.FIRST; // The rows that no longer wait are the oldest.
                }
                long begin = System.nanoTime();
                List<ExpiredKey> found =
                        table.ends().expired(connection.jdbc(), owned, waiting, position, ROWS_EACH_STEP);
                lastSearchNanos = System.nanoTime() - begin;
                return found;
            }
        }

        /** Returns false if every partition has failed, which suggests that the shard takes no writes. */
        private boolean expire(List<ExpiredKey> keys) throws InterruptedException, TimeoutException {
            List<CompletableFuture<?>> operations = new ArrayList<>();
            keys.stream()
                    .collect(
                            groupingBy(ExpiredKey::map, mapping(key -> key.key().toObject(), toList())))
                    .forEach((map, ofMap) -> operations.addAll(ends.expire(map, ofMap)));
            boolean worked = operations.isEmpty();
            for (CompletableFuture<?> operation : operations) {
                try {
                    operation.get(LONGEST_STEP.toSeconds(), TimeUnit.SECONDS);
                    worked = true;
                } catch (ExecutionException failure) {
                    warn(failure);
                }
            }
            return worked;
        }

        private void warn(Throwable failure) {
            if (closed.getCount() > 0 && !Share.hasMoved(failure) && nextWarning.hasPassed()) {
                nextWarning = Deadline.after(BETWEEN_WARNINGS);
                log.warn(
                        "Expired rows of {} on {} could not be purged, so their events are late. The purge tries again: {}",
                        table.name(),
                        pool.shard(),
                        failure.getMessage());
            }
        }
    }

    private static List<ExpiredKey> withinBytes(List<ExpiredKey> keys) {
        int count = 0;
        for (long bytes = 0; count < keys.size() && bytes < BYTES_EACH_STEP; count++) {
            bytes += keys.get(count).bytes();
        }
        return keys.subList(0, count);
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
