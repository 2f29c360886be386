package io.throughline.cli.local;

import io.throughline.cli.client.MemberHealth;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localmembers.MemberNotReadyException;
import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import io.throughline.localmembers.MemberState;
import io.throughline.localpostgres.Progress;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.init.SecureFolder;
import io.throughline.member.pages.GridLogin;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members' processes, each with an address that it keeps when it is started again. Thread-safe. */
public final class RunningMembers {

    private static final String PREFIX = "member-";

    /**
     * With fewer cores than members the second compiler takes them from the puts of a new grid, for minutes. The first is
     * cheap, so it gets a method after 60 calls instead of 200 (docs/operations/members.md).
     */
    private static final List<String> QUICK_COMPILER =
            List.of("-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=0.3");

    /** The member on port 5701 has its page on 15701. Outgoing connections get higher ports, so they never take it. */
    private static final int HEALTH_PORTS = 15_000;

    private static final int FIRST_SPARE_PORT = 5_900;
    private static final Duration LOOK_FOR = Duration.ofSeconds(1);
    private static final long LOOK_EVERY_NANOS = 20_000_000L;
    private static final int MOST_RESTARTS = 3;
    private static final Set<Integer> REFUSALS = Stream.of(
                    io.throughline.member.process.ExitCode.USAGE,
                    io.throughline.member.process.ExitCode.START_REFUSED,
                    io.throughline.member.process.ExitCode.PORT_IN_USE,
                    io.throughline.member.process.ExitCode.CONFIG)
            .map(io.throughline.member.process.ExitCode::status)
            .collect(Collectors.toSet());

    private final LocalGridConfig config;
    private final List<Integer> ports;
    private final List<String> addresses;
    private final Map<Integer, MemberProcess> processes = new ConcurrentSkipListMap<>();
    private final Map<Integer, Integer> restarts = new ConcurrentSkipListMap<>();
    private final Map<String, Boolean> startedSecure = new ConcurrentSkipListMap<>();
    private final SteadyPorts otherPorts = new SteadyPorts();
    private volatile @Nullable MemberProcess spare;
    private volatile SharedSettings settings = SharedSettings.NONE;

    RunningMembers(LocalGridConfig config, List<Integer> ports) {
        this.config = config;
        this.ports = List.copyOf(ports);
        this.addresses = config.site().addresses(this.ports);
    }

    /** {@code host:port} of each, running or not. */
    public List<String> addresses() {
        return addresses;
    }

    /** In the order of their names. */
    public List<MemberProcess> all() {
        return List.copyOf(processes.values());
    }

    public MemberProcess named(String name) {
        return all().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no member named " + name));
    }

    /**
     * The first one alone and the others once it has joined: members that start together and don't wait for each other
     * could form two clusters, to be merged minutes later.
     *
     * @param goOn called between steps; throws to give up
     */
    void startAll(Runnable goOn) {
        start(0);
        await(0, member -> member.awaitJoined(LOOK_FOR), goOn);
        for (int index = 1; index < ports.size(); index++) {
            start(index);
        }
    }

    /**
     * Returns when all are ready.
     *
     * @param goOn called now and then; throws to give up
     * @param ready told each as it is
     */
    void awaitReady(Runnable goOn, Consumer<MemberProcess> ready) {
        for (int index = 0; index < ports.size(); index++) {
            ready.accept(await(index, member -> member.awaitReady(LOOK_FOR), goOn));
        }
    }

    /** @param look for a moment only, so that a Ctrl-C needn't wait for a member that takes its time */
    private MemberProcess await(int index, UnaryOperator<MemberProcess> look, Runnable goOn) {
        Deadline deadline = Deadline.after(config.startTimeout());
        while (true) {
            MemberProcess member = Objects.requireNonNull(processes.get(index));
            try {
                return look.apply(member);
            } catch (MemberNotReadyException e) {
                if (startEndedAgain()) {
                    deadline = Deadline.after(config.startTimeout());
                } else if (member.isAlive()) {
                    giveUpAfter(deadline, e);
                }
                goOn.run();
                LockSupport.parkNanos(LOOK_EVERY_NANOS);
            }
        }
    }

    /**
     * A few times for each member: on a busy machine the others may have taken it for dead. Whichever is waited for, as without
     * a majority none is ever ready.
     */
    private boolean startEndedAgain() {
        boolean any = false;
        for (Map.Entry<Integer, MemberProcess> one : processes.entrySet()) {
            if (!one.getValue().isAlive() && mayStartAnother(all())) {
                startAgain(one.getKey(), one.getValue());
                any = true;
            }
        }
        return any;
    }

    private void startAgain(int index, MemberProcess ended) {
        try {
            ended.awaitReady(Duration.ZERO);
        } catch (MemberNotReadyException end) {
            int number = restarts.merge(index, 1, Integer::sum);
            if (number > MOST_RESTARTS || wouldEndAgain(end)) {
                throw end;
            }
            config.progress()
                    .step(ended.name(), end.getMessage() + "; starts again, " + number + " of " + MOST_RESTARTS);
            start(index);
        }
    }

    private void giveUpAfter(Deadline deadline, MemberNotReadyException lastLook) {
        if (deadline.hasPassed()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "Given up after " + config.startTimeout().toSeconds() + " s; the last look: "
                            + lastLook.getMessage() + reasonBehindLogin(),
                    lastLook);
        }
    }

    /** It has said what is wrong, and that a start doesn't change. */
    static boolean wouldEndAgain(MemberNotReadyException end) {
        return REFUSALS.contains(end.exitStatus().orElse(0));
    }

    /** One after another until one has joined: members that start at the same moment may each believe to be the first. */
    static boolean mayStartAnother(List<MemberProcess> members) {
        List<MemberProcess> alive =
                members.stream().filter(MemberProcess::isAlive).toList();
        return alive.isEmpty() || alive.stream().anyMatch(MemberProcess::hasJoined);
    }

    public String addressOf(MemberProcess member) {
        return addresses.get(indexOf(member.name()));
    }

    private static int indexOf(String name) {
        return Integer.parseInt(name.substring(PREFIX.length())) - 1;
    }

    /** Starts one that has ended. */
    public MemberProcess restart(String name) {
        MemberProcess ended = named(name);
        if (ended.isAlive()) {
            throw new IllegalStateException(ended + " runs");
        }
        return start(indexOf(name));
    }

    private MemberProcess start(int index) {
        MemberProcessBuilder builder = builder(PREFIX + (index + 1), ports.get(index));
        config.site().furnish(index + 1, builder);
        MemberProcess member = builder.start();
        processes.put(index, member);
        return member;
    }

    private MemberProcessBuilder builder(String name, int port) {
        Optional<String> spareAddress = spare().filter(MemberProcess::hasJoined).map(MemberProcess::address);
        MemberProcessBuilder builder = MemberProcess.builder(config.directory().config())
                .name(name)
                .home(config.directory().member(name))
                .port(port)
                .healthPort(otherPorts.take("health of " + name, HEALTH_PORTS + port % 1_000))
                .members(
                        Stream.concat(addresses.stream(), spareAddress.stream()).toList())
                .heap(config.heap());
        JvmFlags.sharingCores(ports.size()).forEach(builder::jvmOption);
        boolean secure = hasSecurity();
        startedSecure.put(name, secure);
        compiler(Runtime.getRuntime().availableProcessors(), ports.size(), secure, config.jvmOptions())
                .forEach(builder::jvmOption);
        String archive = System.getProperty("throughline.archive", "");
        if (!archive.isEmpty()) {
            builder.sharedArchive(Path.of(archive));
        }
        config.jvmOptions().forEach(builder::jvmOption);
        if (config.directory().usesExistingPostgres()) {
            builder.environment("PGPASSWORD", ""); // It may be the administrator's.
        }
        return builder;
    }

    /** Starts one more member, which is not among {@link #all} and which nobody starts again. */
    MemberProcess startSpare() {
        MemberProcess started = builder(GridDirectory.SPARE, otherPorts.take(GridDirectory.SPARE, FIRST_SPARE_PORT))
                .start();
        spare = started;
        return started;
    }

    Optional<MemberProcess> spare() {
        return Optional.ofNullable(spare).filter(MemberProcess::isAlive);
    }

    void stopSpare(Progress progress) {
        spare().ifPresent(member -> {
            progress.step(member.name(), "handing its partitions over, and leaving");
            member.close();
        });
    }

    void stopSpareIfAllAreReady(Progress progress) {
        if (spare().isPresent() && whyNotReady(all()).isEmpty()) {
            stopSpare(progress);
        }
    }

    /** Asks each member once, and returns the first reason. */
    static Optional<String> whyNotReady(List<MemberProcess> members) {
        return whyNotReady(members, GridLogin.NONE);
    }

    private static Optional<String> whyNotReady(List<MemberProcess> members, GridLogin login) {
        for (MemberProcess member : members) {
            MemberHealth health = member.state()
                    .filter(state -> member.isAlive())
                    .map(state -> MemberHealth.of(login.pages(URI.create(state.health()))))
                    .orElseGet(() -> MemberHealth.notReady("it does not run"));
            if (!health.ready()) {
                return Optional.of(member.name() + " is not ready: " + health.reason());
            }
        }
        return Optional.empty();
    }

    /** Waits ask without a login, so that they depend on no password. This returns what a secure member adds after one, for a message. */
    String reasonBehindLogin() {
        try {
            GridLogin login = GridLogin.of(config.directory().config());
            return login.isSecure()
                    ? whyNotReady(all(), login)
                            .map(reason -> " (with a login: " + reason + ")")
                            .orElse("")
                    : "";
        } catch (GridConfigException noLogin) {
            return "";
        }
    }

    private boolean hasSecurity() {
        try {
            return SecureFolder.at(config.directory().config()).mode() != null;
        } catch (GridConfigException reportedByTheMember) {
            return false;
        }
    }

    boolean wasStartedSecure(MemberProcess member) {
        return startedSecure.getOrDefault(member.name(), false);
    }

    Duration startTimeout() {
        return config.startTimeout();
    }

    /** What the members were started with. */
    SharedSettings settings() {
        return settings;
    }

    void runWith(SharedSettings next) {
        settings = next;
    }

    /** Whoever chooses the compilers gets their own thresholds: the scaling would have the second one go by fewer calls too. */
    static List<String> compiler(int cores, int members, boolean secure, List<String> usersOptions) {
        boolean chosen = usersOptions.stream().anyMatch(option -> option.startsWith("-XX:TieredStopAtLevel="));
        // Only the second compiler uses the AES instructions of the processor.
        return cores < members && !chosen && !secure ? QUICK_COMPILER : List.of();
    }

    /** As they are now; those that were not yet started without a process. */
    List<GridState.Member> states() {
        return IntStream.range(0, ports.size())
                .mapToObj(index -> {
                    MemberProcess process = processes.get(index);
                    String name = PREFIX + (index + 1);
                    return process == null || !process.isAlive()
                            ? new GridState.Member(name, addresses.get(index), "", 0)
                            : new GridState.Member(
                                    name,
                                    addresses.get(index),
                                    process.state().map(MemberState::health).orElse(""),
                                    process.pid());
                })
                .toList();
    }

    /** One after the other, so that each hands over to those that stay. If a member is missing, the first one would wait for it, so all go at once. */
    void stopAll() {
        if (!all().stream().allMatch(member -> member.isAlive() && member.hasJoined() && !member.isPaused())) {
            all().forEach(MemberProcess::resume);
            all().forEach(MemberProcess::terminate);
        }
        spare().ifPresent(MemberProcess::close);
        all().forEach(MemberProcess::close);
        otherPorts.close();
    }
}
