package io.throughline.torture.nemesis;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.config.GridConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restores a shard's primary from a base backup while the members keep running. The feed is cut from the start of the backup, so the
 * restore erases notes that no member has read.
 */
final class RestoreShard implements FaultInjector {

    private final LocalShards shards;
    private final CutFeed feed;
    private @Nullable Thread restorer;

    RestoreShard(LocalShards shards, GridConfig config) {
        this.shards = shards;
        this.feed = new CutFeed(config);
    }

    /** The restore has its own thread, so that the round's other fault begins and ends on time. */
    @Override
    public String begin(int target) {
        String shard = feed.begin(target);
        Thread thread = new Thread(() -> restore(shard), "restore-shard");
        thread.start();
        restorer = thread;
        return shard;
    }

    private void restore(String shard) {
        try {
            shards.restore(shards.shard(shard));
        } catch (LocalPostgresException secondFaultInTheWay) {
            // The run's output has the cause, and the watch replaces a primary that is down.
        } finally {
            feed.heal();
        }
    }

    @Override
    public void heal() {
        // The restore ends by itself.
    }

    @Override
    public List<String> awaitRecovery() throws InterruptedException {
        if (restorer != null) {
            restorer.join();
            restorer = null;
        }
        return List.of();
    }
}
