package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.ShardConfig;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standbys of one shard, found among its hosts, for reads that can go to the primary as well. So nobody waits for them:
 * connections are opened in the background, and a standby that fails or is behind is left out for a while. Thread-safe.
 */
public final class Standbys implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Standbys.class);

    /** Each look logs in to the primary, too, to find that it is none. */
    private static final long BETWEEN_LOOKS_SECONDS = 5;

    private final String shard;
    private final List<Standby> hosts;
    private final AtomicInteger turn = new AtomicInteger();
    private @Nullable List<String> connected;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param size connections to each standby, at most; with 0 none is ever opened */
    public Standbys(ShardConfig shard, ShardConnections connections, int size) {
        this.shard = shard.name();
        this.hosts = shard.hosts().stream()
                .map(host -> new Standby(shard.name(), host.toString(), connections.standbyAt(host), size))
                .toList();
        if (size > 0) {
            Daemons.start("throughline-" + shard.name() + "-standbys", this::run);
        }
    }

    private void run() {
        PeriodicTask task = new PeriodicTask("connects to the standbys of " + shard);
        do {
            task.run(this::connect);
        } while (!ended());
        hosts.forEach(Standby::close);
    }

    private void connect() {
        List<String> now =
                hosts.stream().filter(Standby::connect).map(Standby::host).toList();
        if (!now.equals(connected)) {
            log.info("standbys of {} that loads can go to: {}", shard, now.isEmpty() ? "none" : now);
        }
        connected = now;
    }

    private boolean ended() {
        try {
            return closed.await(BETWEEN_LOOKS_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /**
     * The next one that is ready. Null where none is.
     *
     * @param primaryToo whether the primary has its turn among them; that is null too
     */
    public @Nullable StandbyConnection next(boolean primaryToo) {
        List<Standby> ready = hosts.stream().filter(Standby::isReady).toList();
        int places = ready.size() + (primaryToo ? 1 : 0);
        int place = places == 0 ? 0 : Math.floorMod(turn.getAndIncrement(), places);
        return place < ready.size() ? ready.get(place).borrow() : null;
    }

    /** When nobody reads any more. */
    @Override
    public void close() {
        closed.countDown();
    }
}
