package io.throughline.member.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.RoutesSource;
import io.throughline.mapstore.row.KeyType;
import io.throughline.member.health.Page;
import io.throughline.member.health.Readiness;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What a member shows of the whole grid. It takes a sample every few seconds, and asks the others once a minute, so that what they
 * did is known when they are gone; all else happens while somebody looks. Thread-safe.
 */
public final class Console implements AutoCloseable {

    private static final int SAMPLES_BETWEEN_ASKS = 12;

    private final HazelcastInstance hazelcast;
    private final Throughline grid;
    private final Supplier<List<ShardHealth>> shardHealth;
    private final Events events;
    private final Clock clock;
    private final OwnFigures own;
    private final OtherMembers others;
    private final ShardLooks shards;
    private final StructureTable structures;
    private final RoutesSource routes;
    private final ThreadPoolExecutor looks;
    private final ExecutorService estimates;
    private final ScheduledExecutorService timer;
    private int samplesTaken;

    private Console(
            HazelcastInstance hazelcast,
            Throughline grid,
            MeterRegistry meters,
            MemberIdentity identity,
            Supplier<Readiness> readiness,
            Supplier<List<ShardHealth>> shardHealth,
            Events events) {
        this.hazelcast = hazelcast;
        this.grid = grid;
        this.shardHealth = shardHealth;
        this.events = events;
        this.clock = Clock.systemUTC();
        this.own = new OwnFigures(hazelcast, grid, meters, identity, readiness, events, clock);
        this.others = new OtherMembers(hazelcast, () -> grid.config().members(), System::nanoTime);
        this.looks = new ThreadPoolExecutor(
                4, 4, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named("console-shards"));
        looks.allowCoreThreadTimeOut(true);
        this.shards = new ShardLooks(grid, looks);
        this.estimates = Executors.newCachedThreadPool(Daemons.named("console-rows"));
        this.structures = new StructureTable(hazelcast, grid::config, estimates, clock);
        this.routes = RoutesSource.of(hazelcast);
        this.timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("console-samples"));
    }

    /**
     * @param hazelcast a member that has joined, and whose configuration had {@link MemberIdentity#writeTo}
     * @param shardHealth the latest that is known; answers at once
     */
    public static Console open(
            HazelcastInstance hazelcast,
            Throughline grid,
            MeterRegistry meters,
            MemberIdentity identity,
            Supplier<Readiness> readiness,
            Supplier<List<ShardHealth>> shardHealth,
            Events events) {
        Console console = new Console(hazelcast, grid, meters, identity, readiness, shardHealth, events);
        hazelcast.getUserContext().put(OwnFigures.class.getName(), console.own);
        events.watch(hazelcast);
        console.others.watch();
        grid.onRefusedJoin(events::refused);
        long seconds = Samples.EVERY.toSeconds();
        PeriodicTask task = new PeriodicTask(
                "takes the console's samples",
                () -> console.timer.isShutdown()
                        || !hazelcast.getLifecycleService().isRunning());
        var unused =
                console.timer.scheduleAtFixedRate(task.around(console::sample), seconds, seconds, TimeUnit.SECONDS);
        return console;
    }

    private void sample() {
        own.sample();
        if (samplesTaken++ % SAMPLES_BETWEEN_ASKS == 0) {
            others.ask();
        }
    }

    /** @param since only samples after this time, in milliseconds since 1970; negative for each member's latest */
    Page grid(long since) {
        others.ask();
        shards.ask();
        try {
            others.awaitAnswers();
            shards.awaitAnswers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Page.json(200, document(since));
    }

    Page structures() {
        return Page.json(200, structures.document());
    }

    /** Where a key is. */
    Page where(String map, String key) throws InterruptedException {
        Optional<GridMapConfig> config = grid.config().map(map);
        if (config.isEmpty()) {
            return new Page(404, "text/plain", grid.config().missing(map) + "\n");
        }
        Object parsed;
        try {
            parsed = KeyType.of(config.get()).parse(key);
        } catch (IllegalArgumentException wrongKey) {
            return new Page(400, "text/plain", wrongKey.getMessage() + "\n");
        }
        return Page.json(200, KeyPlace.of(hazelcast, grid, looks, map, key, parsed));
    }

    private GridDocument document(long since) {
        MemberFigures self = own.since(since);
        List<ObjectNode> members = new ArrayList<>(List.of(GridDocument.member(self)));
        List<List<Event>> seen = new ArrayList<>(List.of(events.latest()));
        for (OtherMembers.Answer answer : others.answers(since)) {
            MemberFigures figures = answer.figures();
            if (figures != null) {
                seen.add(figures.events());
            }
            members.add(GridDocument.member(answer));
        }
        members.forEach(member -> member.remove("events"));
        members.sort(Comparator.<ObjectNode, String>comparing(
                        member -> member.path("name").asText())
                .thenComparing(member -> member.path("address").asText()));
        Map<String, ShardLooks.Look> latest = shards.latest();
        return new GridDocument(
                grid.config().grid(),
                self.address(),
                grid.config().durability().key(),
                grid.config().durability().promise(),
                clock.millis(),
                Samples.EVERY.toSeconds(),
                members,
                shards(latest),
                routes.version(),
                routes.move().map(MoveFigures::of).orElse(null),
                GridDocument.merged(seen, latest));
    }

    private List<GridDocument.Shard> shards(Map<String, ShardLooks.Look> latest) {
        List<ShardHealth> known = shardHealth.get();
        List<GridDocument.Shard> found = new ArrayList<>();
        for (ShardConfig shard : grid.config().shards()) {
            ShardHealth health = known.stream()
                    .filter(each -> each.shard().equals(shard.name()))
                    .findFirst()
                    .orElse(new ShardHealth(shard.name(), false, "", 0, 0, "it has not been checked yet"));
            found.add(GridDocument.Shard.of(
                    health,
                    routes.partitionsOn(shard.name()),
                    shard.hosts().size(),
                    latest.getOrDefault(shard.name(), ShardLooks.Look.NONE)));
        }
        return found;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        looks.shutdownNow();
        estimates.shutdownNow();
    }
}
