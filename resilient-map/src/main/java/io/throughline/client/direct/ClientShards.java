package io.throughline.client.direct;

import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.routing.Routes;
import io.throughline.mapstore.table.PartitionChecks;
import io.throughline.mapstore.table.RowAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards that a client has open, and the one that it asks for each row. Both follow the routes (docs/internals/moves.md). The
 * routes may be out of date, because each statement checks that its shard serves the row. Thread-safe.
 */
final class ClientShards implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ClientShards.class);

    private record View(@Nullable Routes routes, Map<String, DirectShard> shards, Set<String> moved, long sinceNanos) {}

    private final GridConfig config;
    private final boolean asUser;
    private final MeterRegistry meters;
    private final KnownRoutes known = new KnownRoutes();
    private final Map<DirectShard, RoutesWatch> watches = new HashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile View view = new View(null, Map.of(), Set.of(), 0);
    private volatile boolean enabled;
    private @Nullable Placement followed;
    private boolean closed;

    ClientShards(GridConfig config, boolean asUser, MeterRegistry meters) {
        this.config = config;
        this.asUser = asUser;
        this.meters = meters;
    }

    /** Opens the file's shards before the routes are known, so that a user's login can be tried. */
    synchronized void openThoseOfFile() {
        view = new View(null, opened(config.shards(), new ShardClock()), Set.of(), 0);
    }

    /** The first routes may have come from their deciding shard, so they do not count as durable yet. */
    void start(Placement first) {
        hear(first.decidedBy(), first, new ShardClock());
    }

    /** @param clock that of the shard which has answered. It stands in for the clocks of new shards until they are connected. */
    void hear(String shard, Placement found, ShardClock clock) {
        List<DirectShard> former;
        synchronized (this) {
            known.hear(shard, found);
            Placement newest = known.newest();
            if (closed || newest.equals(followed)) {
                return;
            }
            former = new ArrayList<>(all());
            follow(newest, clock);
            former.removeAll(all());
            former.stream().map(watches::remove).filter(Objects::nonNull).forEach(RoutesWatch::close);
        }
        former.forEach(DirectShard::retire);
    }

    private void follow(Placement next, ShardClock clock) {
        followed = next;
        view = new View(
                new Routes(next.shardMap(), config.shardsOfUserTables()),
                opened(next.shardsFor(config), clock),
                next.changedIn().keySet(),
                System.nanoTime());
        all().forEach(shard -> watches.computeIfAbsent(shard, added -> RoutesWatch.start(added, this)));
        listeners.forEach(Runnable::run);
        if (next.isEnabled()) {
            log.info(
                    "This client follows version {} of the routes, with the shards {}",
                    next.version(),
                    view.shards().keySet());
            refresh();
        }
    }

    private Map<String, DirectShard> opened(List<ShardConfig> wanted, ShardClock clock) {
        Map<String, DirectShard> shards = new LinkedHashMap<>();
        for (ShardConfig shard : wanted) {
            DirectShard open = view.shards().get(shard.name());
            shards.put(
                    shard.name(),
                    open != null && open.isAt(shard)
                            ? open
                            : new DirectShard(
                                    config,
                                    shard,
                                    asUser ? new OwnRights(config, shard.name()) : null,
                                    this,
                                    clock.copy(),
                                    meters));
        }
        return shards;
    }

    /** Asks all shards for their routes, now and from now on. It does not wait for their answers. */
    synchronized void refresh() {
        enabled = true;
        watches.values().forEach(RoutesWatch::wake);
    }

    /** Tells whether any shard has shown that {@code shards enable} has run. */
    boolean isEnabled() {
        return enabled;
    }

    synchronized long lastMoveOf(String shard) {
        return known.lastMoveOf(shard);
    }

    /** Runs the listener now, and after each change of the routes. It must not block. */
    synchronized void onChange(Runnable listener) {
        listeners.add(listener);
        listener.run();
    }

    /** Returns the {@link System#nanoTime} at which this client learned of the routes that it follows. */
    long routesSinceNanos() {
        return view.sinceNanos();
    }

    Collection<DirectShard> all() {
        return view.shards().values();
    }

    DirectShard of(String map, int partition) {
        View now = view;
        String name = Objects.requireNonNull(now.routes()).shardOf(map, partition);
        DirectShard shard = now.shards().get(name);
        if (shard == null) {
            throw new GridConfigException(config.file() + " puts map '" + map + "' on " + name
                    + ", which has been removed from the grid. Correct the map's shard.");
        }
        return shard;
    }

    /** Returns the row's shard if that is another one, and otherwise null. */
    @Nullable
    DirectShard otherThan(DirectShard asked, RowAddress row) {
        if (view.routes() == null || !PartitionChecks.applyTo(row.table())) {
            return null;
        }
        DirectShard shard = of(row.table().map(), row.partition());
        return shard.equals(asked) ? null : shard;
    }

    /** @param firstSent when an operation's first copy was sent, on the given clock */
    ClockSpread spreadAround(ShardClock clock, long firstSent) {
        View now = view;
        ClockSpread spread = ClockSpread.NONE;
        for (DirectShard shard : now.shards().values()) {
            if (now.moved().contains(shard.name())) {
                spread = spread.with(shard.clock().aheadOf(clock), firstSent - clock.at(now.sinceNanos()));
            }
        }
        return spread;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            watches.values().forEach(RoutesWatch::close);
        }
        all().forEach(DirectShard::close);
    }
}
