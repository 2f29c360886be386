package io.throughline.mapstore.routing;

import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest routes that a member knows to be durable. They may be out of date, so only a shard can say what it serves. Thread-safe. */
public final class LiveRoutes {

    private static final Logger log = LoggerFactory.getLogger(LiveRoutes.class);

    private final Map<String, String> shardsOfUserTables;
    private volatile Placement placement;
    private Consumer<Placement> preparation = next -> {};

    public LiveRoutes(Placement placement, Map<String, String> shardsOfUserTables) {
        this.placement = placement;
        this.shardsOfUserTables = Map.copyOf(shardsOfUserTables);
    }

    public Placement placement() {
        return placement;
    }

    public Routes routes() {
        return routesOf(placement);
    }

    public Routes routesOf(Placement version) {
        return new Routes(version.shardMap(), shardsOfUserTables);
    }

    /** Sets what runs before anybody sees a newer version. It runs on a lane's thread, so it must not wait for a shard. */
    public synchronized void beforeChange(Consumer<Placement> work) {
        preparation = work;
    }

    /** Takes a version if it is newer. It must be durable on its deciding shard, because it is never taken back. */
    public synchronized void learn(Placement next) {
        if (next.version() > placement.version()) {
            preparation.accept(next);
            placement = next;
            log.info(
                    "The routes have version {}, with the shards {}",
                    next.version(),
                    next.shardMap().shards());
        }
    }
}
