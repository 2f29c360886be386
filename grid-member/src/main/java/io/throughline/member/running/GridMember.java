package io.throughline.member.running;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.hazelcast.lease.MaxSilence;
import io.throughline.mapstore.hazelcast.lease.MemberSockets;
import io.throughline.mapstore.internal.RoutesSource;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.config.MemberJars;
import io.throughline.member.config.MemberSettings;
import io.throughline.member.console.MemberIdentity;
import io.throughline.member.health.Probe;
import io.throughline.member.metrics.ClusterMeters;
import io.throughline.member.metrics.JvmMeters;
import io.throughline.member.metrics.MapMeters;
import io.throughline.member.metrics.MoveMeters;
import io.throughline.member.process.ExitCode;
import io.throughline.member.process.MemberStartException;
import io.throughline.member.process.MemberVersion;
import io.throughline.member.watchdog.Watchdog;
import io.throughline.tls.pem.TlsFileException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member of the grid with its health and metrics, from its start until it has left. Thread-safe. */
public final class GridMember {

    private static final Logger log = LoggerFactory.getLogger(GridMember.class);

    private final HazelcastInstance hazelcast;
    private final Throughline grid;
    private final MemberHealth health;
    private final Departure departure;
    private final CompletableFuture<ExitCode> endedByItself;

    private GridMember(
            HazelcastInstance hazelcast,
            Throughline grid,
            MemberHealth health,
            CompletableFuture<ExitCode> endedByItself) {
        this.endedByItself = endedByItself;
        this.hazelcast = hazelcast;
        this.grid = grid;
        this.health = health;
        this.departure = new Departure(hazelcast);
        hazelcast.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTDOWN && health.phase() == Phase.SERVING) {
                health.enter(Phase.ENDED);
                endedByItself.complete(ExitCode.ENDED_BY_ITSELF);
            }
        });
    }

    /**
     * Returns when the member has joined.
     *
     * @throws MemberStartException if it can't; nothing of it is left then
     */
    public static GridMember start(MemberSettings settings) {
        Config config = HazelcastYaml.load(settings);
        MemberJars.load(settings.memberJars(), config.getSerializationConfig()).ifPresent(config::setClassLoader);
        Departure.prepare(config);
        ListenAddress.check(settings, config.getNetworkConfig());
        PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        meters.config().commonTags("member", settings.name());
        MemberHealth health = MemberHealth.open(settings, meters, healthTls(settings));
        MemberIdentity identity = new MemberIdentity(settings.name(), health.url(), MemberVersion.build());
        identity.writeTo(config);
        try {
            tell(settings, "", health);
            return join(settings, config, meters, health, identity);
        } catch (RuntimeException e) {
            health.close();
            throw StartFailures.explain(settings, e);
        } catch (Error e) {
            health.close(); // Its thread would keep the process alive, and "starting" for ever.
            throw e;
        }
    }

    /** Returns null for a member without security. */
    private static @Nullable SSLContext healthTls(MemberSettings settings) {
        try {
            SecurityConfig security = GridConfigReader.readSecurity(settings.throughlineYaml());
            return security == null ? null : security.tls().open().context();
        } catch (GridConfigException | TlsFileException e) {
            throw new MemberStartException(ExitCode.CONFIG, String.valueOf(e.getMessage()), e);
        }
    }

    private static GridMember join(
            MemberSettings settings,
            Config config,
            PrometheusMeterRegistry meters,
            MemberHealth health,
            MemberIdentity identity) {
        CompletableFuture<ExitCode> endedByItself = new CompletableFuture<>();
        Throughline grid = Throughline.open(settings.throughlineYaml(), meters).onFenced(reason -> {
            health.enter(Phase.ENDED);
            endedByItself.complete(ExitCode.FENCED);
        });
        try {
            if (health.isProtected() != (grid.config().security() != null)) {
                throw new MemberStartException(
                        ExitCode.CONFIG,
                        "the block security of " + settings.throughlineYaml()
                                + " was added or removed during the start. Start the member again");
            }
            MaxSilence.shortenUnlessSet(config);
            HazelcastInstance hazelcast = grid.join(config);
            CollectorFit.faultOf(config)
                    .ifPresent(fault -> log.warn("This member's collector does not fit its heap, because {}", fault));
            var socket = hazelcast.getCluster().getLocalMember().getAddress();
            String address = socket.getHost() + ":" + socket.getPort();
            Probe<List<ShardHealth>> shards = health.watch(hazelcast, grid, address);
            bind(meters, hazelcast, grid);
            health.show(hazelcast, grid, identity, shards);
            GridMember member = new GridMember(hazelcast, grid, health, endedByItself);
            tell(settings, address, health); // first, as who waits for readiness asks for the address next
            health.enter(Phase.SERVING);
            log.info("{} serves on {}, health on {}", settings.name(), address, health.url());
            return member;
        } catch (RuntimeException | Error e) {
            grid.close();
            throw e;
        }
    }

    private static void bind(PrometheusMeterRegistry meters, HazelcastInstance hazelcast, Throughline grid) {
        List.of(
                        new JvmMeters(),
                        new ClusterMeters(hazelcast),
                        new MapMeters(hazelcast, grid.config()),
                        new MoveMeters(RoutesSource.of(hazelcast)))
                .forEach(binder -> binder.bindTo(meters));
    }

    private static void tell(MemberSettings settings, String address, MemberHealth health) {
        StateFile state = new StateFile(settings.name(), ProcessHandle.current().pid(), address, health.url());
        settings.whereToTellState().ifPresent(state::write);
    }

    /** Call this only in a process that is nothing but this member, because the {@link Watchdog} kills the whole process. */
    public void startWatchdog() {
        try {
            Config config = hazelcast.getConfig();
            int majority = grid.config().majority();
            if (majority > 1 && MaxSilence.isShortened(config)) {
                Watchdog.start(MaxSilence.of(config), majority, MemberSockets.of(hazelcast)::byPeer);
            }
        } catch (HazelcastInstanceNotActiveException ignored) {
            // The member has ended already, and its process is about to exit.
        }
    }

    /** Completes if Hazelcast ends while no one asked for it. */
    public CompletableFuture<ExitCode> endedByItself() {
        return endedByItself;
    }

    /** How long {@link #leave} takes at most, with some room. */
    Duration leaveBound() {
        return departure.within().multipliedBy(2).plusSeconds(15);
    }

    /**
     * Shuts the member down. It first reports that it is not ready, so that no new clients are sent to it. It then migrates its
     * partitions while stores in progress finish, and closes the connections to the shards. The health port closes last, because it
     * reports the progress.
     */
    ExitCode leave() {
        health.enter(Phase.LEAVING);
        log.info(
                "Leaving: handing partitions over, for {} s at most",
                departure.within().toSeconds());
        boolean inOrder = departure.go();
        if (!hazelcast.getLifecycleService().isRunning()) { // A hung member cannot be shut down.
            close();
        }
        log.info("Left in {}", inOrder ? "order" : "haste");
        return inOrder ? ExitCode.LEFT_IN_ORDER : ExitCode.LEFT_IN_HASTE;
    }

    /** What is left to close once Hazelcast has ended. */
    public void close() {
        grid.close();
        health.close();
    }
}
