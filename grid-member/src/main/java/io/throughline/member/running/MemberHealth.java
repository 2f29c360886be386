package io.throughline.member.running;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.throughline.mapstore.FeedStatus;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.PatchStatus;
import io.throughline.mapstore.PatchStatus.State;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.admin.GridInventory;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.hazelcast.lease.MemberLease;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.internal.RoutesSource;
import io.throughline.member.config.MemberSettings;
import io.throughline.member.console.Console;
import io.throughline.member.console.ConsolePages;
import io.throughline.member.console.Events;
import io.throughline.member.console.MemberIdentity;
import io.throughline.member.console.MonitorView;
import io.throughline.member.console.MoveFigures;
import io.throughline.member.console.SecurityFigures;
import io.throughline.member.console.ShardLooks;
import io.throughline.member.health.Caller;
import io.throughline.member.health.Check;
import io.throughline.member.health.Checks;
import io.throughline.member.health.HealthServer;
import io.throughline.member.health.Page;
import io.throughline.member.health.PortGuard;
import io.throughline.member.health.Probe;
import io.throughline.member.health.Readiness;
import io.throughline.member.metrics.ShardMeters;
import io.throughline.member.pages.MemberPages;
import io.throughline.member.pages.OfferedPages;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Serves what a member knows about itself, from before it joins until after it left. Thread-safe. */
final class MemberHealth implements AutoCloseable {

    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4";

    /** Less than a command waits for a page. */
    private static final Duration INVENTORY_PATIENCE = Duration.ofSeconds(2);

    private final String name;
    private final PrometheusMeterRegistry meters;
    private final HealthServer server;
    private final boolean isProtected;
    private final List<Checks> checks = new CopyOnWriteArrayList<>();
    private final List<Probe<?>> probes = new CopyOnWriteArrayList<>();
    private volatile Phase phase = Phase.STARTING;
    private final Events events = new Events(Clock.systemUTC());
    private volatile String member = "";
    private volatile Supplier<Optional<String>> hang = Optional::empty;
    private volatile Runnable beforeScrape = () -> {};
    private volatile BiFunction<URI, Caller, Page> console = (uri, caller) -> ConsolePages.notJoined();
    private volatile @Nullable Console open;
    private volatile Supplier<Optional<MemberSecurity>> security = Optional::empty;

    private MemberHealth(MemberSettings settings, PrometheusMeterRegistry meters, @Nullable SSLContext tls)
            throws IOException {
        this.name = settings.name();
        this.meters = meters;
        this.isProtected = tls != null;
        this.checks.add(() -> List.of(joined()));
        this.server = HealthServer.start(
                new InetSocketAddress(settings.healthAddress(), settings.healthPort()),
                Map.of(
                        "/", ConsolePages::home,
                        "/health/live", this::live,
                        "/health/ready", this::ready,
                        "/metrics", this::metrics),
                tls == null ? null : new HealthServer.Protection(tls, guard()));
        server.serveBelow(ConsolePages.PATH, (uri, caller) -> console.apply(uri, caller));
    }

    private PortGuard guard() {
        return new PortGuard(
                () -> phase == Phase.ENDED ? Optional.empty() : security.get(),
                Map.of(
                        "/health/live",
                        () -> bare("live", whyNotLive().isEmpty()),
                        "/health/ready",
                        () -> bare("ready", readiness().ready())));
    }

    private static Page bare(String field, boolean holds) {
        return Page.json(holds ? 200 : 503, Map.of(field, holds));
    }

    /**
     * @param tls null for a member without security
     * @throws MemberStartException if the health port is taken
     */
    static MemberHealth open(MemberSettings settings, PrometheusMeterRegistry meters, @Nullable SSLContext tls) {
        String where = settings.healthAddress() + ":" + settings.healthPort();
        try {
            return new MemberHealth(settings, meters, tls);
        } catch (BindException e) {
            throw new MemberStartException(
                    ExitCode.PORT_IN_USE,
                    "health can't be served on " + where + ": " + e.getMessage()
                            + "; choose another --health-port (0 takes a free one) or --health-address",
                    e);
        } catch (IOException e) {
            throw new MemberStartException(
                    ExitCode.CONFIG, "health can't be served on " + where + ": " + e.getMessage(), e);
        }
    }

    /** Readiness depends on the grid from now on, too; whoever calls this {@linkplain #enter enters} the phase afterwards. */
    Probe<List<ShardHealth>> watch(HazelcastInstance hazelcast, Throughline grid, String address) {
        hang = MemberLease.of(hazelcast)::hang;
        RoutesSource routes = RoutesSource.of(hazelcast);
        Probe<Boolean> safe = new Probe<>(
                "partitions",
                PartitionSafety.of(hazelcast, grid.config().members())::isSafe,
                isSafe -> List.of(Check.of(
                                "partitions",
                                isSafe
                                        ? ""
                                        : "backup replicas are missing or not yet in sync, or partitions are migrating")
                        .with(Map.of(
                                "members", hazelcast.getCluster().getMembers().size()))),
                System::nanoTime);
        Probe<List<ShardHealth>> shards = new Probe<>(
                "shards",
                grid::health,
                found -> shardChecks(found, grid.config().durability(), routes),
                System::nanoTime);
        Probe<Boolean> majority = new Probe<>(
                "majority",
                grid::hearsMajority,
                heard -> List.of(Check.of(
                                "majority",
                                heard
                                        ? ""
                                        : "this member cannot reach a majority of the members (throughline.yaml), so it refuses to serve")
                        .with(Map.of("remark", grid.clockRemark()))),
                System::nanoTime);
        Probe<List<String>> strangers = new Probe<>(
                "strangers",
                grid::strangers,
                found -> List.of(Check.of(
                        "strangers",
                        found.isEmpty()
                                ? ""
                                : "puts into the partitions of " + String.join(", ", found)
                                        + " stay in memory only, because that member writes to no shard of this grid. Stop it,"
                                        + " and run './grid audit' to list the entries that have no row")),
                System::nanoTime);
        Stream.of(majority, safe, shards, strangers).forEach(probe -> {
            checks.add(probe);
            probes.add(probe.start());
        });
        ShardLooks looks = new ShardLooks(grid, Daemons.threadPerTask("metrics-shards"));
        ShardMeters shardMeters = new ShardMeters(
                meters,
                grid::config,
                routes::partitionsOn,
                () -> shards.latest().orElse(List.of()),
                looks::archive,
                looks::backup);
        // A scrape waits for no shard, and so shows the answers to the scrape before it.
        beforeScrape = () -> {
            looks.ask();
            shardMeters.followShards();
        };
        checks.add(() -> routes(routes, grid));
        checks.add(() -> undeclared(grid.undeclaredMaps()));
        checks.add(() -> outages(grid.mapsOutOfService()));
        checks.add(() -> patches(grid.patches()));
        checks.add(() -> initialLoads(MonitorView.initialLoads(grid)));
        checks.add(() -> changeFeeds(MonitorView.changeFeeds(grid)));
        List<Check> flags =
                jvm(Stream.concat(JvmFlags.missing().stream(), CollectorFit.faultOf(hazelcast.getConfig()).stream())
                        .toList());
        checks.add(() -> flags);
        MemberSecurity.of(hazelcast).ifPresent(logins -> {
            checks.add(() -> List.of(
                    Check.of("security", "").with(SecurityFigures.of(logins).fields())));
            // A member that has stopped no longer follows the grants or the mode.
            security = () -> hazelcast.getLifecycleService().isRunning() ? Optional.of(logins) : Optional.empty();
        });
        member = address;
        server.serveBelow(
                MemberPages.MEMORY_ONLY,
                (uri, caller) -> Page.json(200, GridInventory.memoryOnly(hazelcast, INVENTORY_PATIENCE)));
        OfferedPages.offer(hazelcast, path -> page(path).body());
        return shards;
    }

    private Page page(String path) {
        return switch (path) {
            case MemberPages.READINESS -> ready();
            case MemberPages.METRICS -> metrics();
            case MemberPages.FIGURES -> console.apply(URI.create(path), Caller.UNRESTRICTED);
            default -> throw new IllegalArgumentException("a member has no page " + path);
        };
    }

    /** Shows the whole grid from now on. To be called once the member has joined. */
    void show(HazelcastInstance hazelcast, Throughline grid, MemberIdentity identity, Probe<List<ShardHealth>> shards) {
        if (!grid.config().console().enabled()) {
            console = (uri, caller) -> ConsolePages.turnedOff();
            return;
        }
        Console opened = Console.open(
                hazelcast,
                grid,
                meters,
                identity,
                this::readiness,
                () -> shards.latest().orElse(List.of()),
                events);
        open = opened;
        console = new ConsolePages(opened)::page;
    }

    /** Nothing that keeps a member from serving, but whoever looks after it has to hear of it. */
    private static List<Check> undeclared(List<String> maps) {
        return maps.isEmpty()
                ? List.of()
                : List.of(
                        Check.of("maps", "")
                                .with(
                                        Map.of(
                                                "undeclared",
                                                maps,
                                                "remark",
                                                "these maps are refused; declare them in throughline.yaml, or list them under excluded-maps")));
    }

    /** The member stays ready: a restart would not bring a missing patch, and without its members the grid would serve nobody. */
    private static List<Check> patches(List<PatchStatus> all) {
        List<PatchStatus> lacking = all.stream()
                .filter(patch -> patch.state() == State.MISSING || patch.state() == State.SWITCHED_OFF)
                .toList();
        List<String> broken = lacking.stream()
                .filter(PatchStatus::breaksPromise)
                .map(PatchStatus::name)
                .toList();
        return lacking.isEmpty()
                ? List.of()
                : List.of(Check.of("patches", "").with(Map.of("brokenPromises", broken, "lacking", lacking)));
    }

    /** The member stays ready, because it serves its other maps. */
    private static List<Check> outages(Map<String, String> maps) {
        return maps.isEmpty() ? List.of() : List.of(Check.of("tables", "").with(Map.of("outOfService", maps)));
    }

    /** It serves nevertheless. */
    private static List<Check> jvm(List<String> missing) {
        return missing.isEmpty() ? List.of() : List.of(Check.of("jvm", "").with(Map.of("remarks", missing)));
    }

    /** A member serves while it loads. */
    private static List<Check> initialLoads(List<LoadProgress> maps) {
        return maps.isEmpty() ? List.of() : List.of(Check.of("initial-load", "").with(Map.of("maps", maps)));
    }

    /** A member stays ready without its feed, because its entries then end with their time to live. */
    private static List<Check> changeFeeds(List<FeedStatus> feeds) {
        return feeds.isEmpty() ? List.of() : List.of(Check.of("change-feed", "").with(Map.of("shards", feeds)));
    }

    /** A member serves during a move, also if the mover has gone. */
    private static List<Check> routes(RoutesSource routes, Throughline grid) {
        if (routes.version() == 0) {
            return List.of();
        }
        Map<String, Object> details = new HashMap<>();
        details.put("version", routes.version());
        details.put(
                "partitions",
                grid.config().shardNames().stream().collect(Collectors.toMap(shard -> shard, routes::partitionsOn)));
        routes.move().ifPresent(move -> details.put("move", MoveFigures.of(move)));
        return List.of(Check.of("routes", "").with(details));
    }

    /** A shard that was just added or drained holds up no call, so its failure must not take every member out of service. */
    private List<Check> shardChecks(List<ShardHealth> shards, Durability durability, RoutesSource routes) {
        events.shards(shards);
        return shards.stream()
                .map(shard -> !shard.writable() && !routes.isInUse(shard.shard())
                        ? Check.of(shard.shard(), "")
                                .with(Map.of("remark", "it has no partitions, and takes no writes: " + shard.reason()))
                        : new Check(
                                shard.shard(),
                                shard.writable(),
                                shard.writable() ? "" : shard.reason(),
                                0,
                                Map.of(
                                        "primary", shard.primary(),
                                        "durability", durability.key(),
                                        "acknowledgedWhen", durability.promise(),
                                        "synchronousStandbys", shard.synchronousStandbys(),
                                        "streamingStandbys", shard.streamingStandbys(),
                                        "remark", shard.reason())))
                .toList();
    }

    /** A member that has ended stays so, also where it was fenced while it started. */
    synchronized void enter(Phase next) {
        phase = phase == Phase.ENDED ? phase : next;
    }

    boolean isProtected() {
        return isProtected;
    }

    Phase phase() {
        return phase;
    }

    String url() {
        InetSocketAddress address = server.address();
        String host = address.getAddress().isAnyLocalAddress()
                ? "127.0.0.1"
                : address.getAddress().getHostAddress();
        return "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private Check joined() {
        return Check.of("joined", hang.get().orElse(phase.notJoined()));
    }

    private Optional<String> whyNotLive() {
        return phase == Phase.ENDED ? Optional.of(phase.notJoined()) : hang.get();
    }

    private Page live() {
        Optional<String> fault = whyNotLive();
        Map<String, Object> answer = new HashMap<>(Map.of(
                "live", fault.isEmpty(), "name", name, "phase", phase.name().toLowerCase(Locale.ROOT)));
        fault.ifPresent(reason -> answer.put("reason", reason));
        return Page.json(fault.isEmpty() ? 200 : 503, answer);
    }

    private Page ready() {
        Readiness readiness = readiness();
        return Page.json(readiness.ready() ? 200 : 503, readiness);
    }

    private Readiness readiness() {
        return Readiness.of(name, member, checks);
    }

    private Page metrics() {
        beforeScrape.run();
        return new Page(200, PROMETHEUS_TEXT, meters.scrape());
    }

    @Override
    public void close() {
        probes.forEach(Probe::close);
        Console opened = open;
        if (opened != null) {
            opened.close();
        }
        server.close();
    }
}
