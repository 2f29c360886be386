package io.throughline.client.direct;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.routing.Placement;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks one shard for its routes, so that even an idle client knows the new shards before the old ones are gone. Each shard has its own
 * thread, because a silent shard must not hold up the others. Nothing is sent before {@code shards enable}. Thread-safe.
 */
final class RoutesWatch implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RoutesWatch.class);
    private static final long EVERY_SECONDS = 2;

    private final DirectShard shard;
    private final ClientShards shards;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean closed;
    private @Nullable Placement last;

    private RoutesWatch(DirectShard shard, ClientShards shards) {
        this.shard = shard;
        this.shards = shards;
    }

    static RoutesWatch start(DirectShard shard, ClientShards shards) {
        RoutesWatch watch = new RoutesWatch(shard, shards);
        Daemons.start("throughline-client-routes-" + shard.name(), watch::run);
        return watch;
    }

    void wake() {
        wakeUps.release();
    }

    private void run() {
        PeriodicTask task = new PeriodicTask("reads the routes of " + shard.name(), () -> closed);
        try {
            while (!closed) {
                task.run(this::look);
                if (wakeUps.tryAcquire(EVERY_SECONDS, TimeUnit.SECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        try {
            if (!shards.isEnabled()) {
                shard.replaceEndedSessions();
                return;
            }
            Placement found = shard.readRoutes(last);
            last = found;
            if (found != null) {
                shards.hear(shard.name(), found, shard.clock());
            }
        } catch (SQLException failure) {
            last = null;
            log.debug("The routes of {} could not be read.", shard.name(), failure);
        }
    }

    @Override
    public void close() {
        closed = true;
        wake();
    }
}
