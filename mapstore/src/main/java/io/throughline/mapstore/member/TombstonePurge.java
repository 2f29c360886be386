package io.throughline.mapstore.member;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.shard.ShardConnection;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the tombstones that are older than {@code attempts.tombstone-retention} from every shard; the oldest member does
 * it for all. Looks at each table a few times in that span, slice by slice.
 */
final class TombstonePurge implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TombstonePurge.class);
    private static final int LOOKS_A_RETENTION = 4;
    private static final Duration BETWEEN_SLICES = Duration.ofMillis(50);

    /** One statement looks at 8 MB, which takes a few milliseconds. */
    private static final int PAGES_EACH = 1_000;

    private final List<ShardPool> pools;
    private final List<Table> tables;
    private final Duration retention;
    private final BooleanSupplier ours;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param ours whether it is this member that does it now */
    TombstonePurge(List<ShardPool> pools, List<Table> tables, Duration retention, BooleanSupplier ours) {
        this.pools = pools;
        this.tables = tables;
        this.retention = retention;
        this.ours = ours;
    }

    void start() {
        Daemons.start("throughline-purge", this::run);
    }

    private void run() {
        PeriodicTask task = new PeriodicTask("purges tombstones", () -> closed.getCount() == 0);
        while (!ended(retention.dividedBy(LOOKS_A_RETENTION))) {
            task.run(() -> {
                if (ours.getAsBoolean()) {
                    purge();
                }
            });
        }
    }

    /** @return how many there were */
    int purge() {
        int purged = 0;
        for (ShardPool pool : pools) {
            for (Table table : tables) {
                purged += purge(pool, table);
            }
        }
        return purged;
    }

    private int purge(ShardPool pool, Table table) {
        int purged = 0;
        try {
            long pages = pages(pool, table);
            for (long page = 0; page < pages; page += PAGES_EACH) {
                try (ShardConnection connection = pool.connect()) {
                    purged += table.tombstones().purge(connection.jdbc(), page, page + PAGES_EACH, retention);
                }
                if (ended(BETWEEN_SLICES)) {
                    break;
                }
            }
        } catch (SQLException e) {
            log.debug("tombstones of {} on {} stay until the next look", table.map(), pool.shard(), e);
        }
        return purged;
    }

    private static long pages(ShardPool pool, Table table) throws SQLException {
        try (ShardConnection connection = pool.connect()) {
            return table.tombstones().pages(connection.jdbc());
        }
    }

    private boolean ended(Duration within) {
        try {
            return closed.await(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
