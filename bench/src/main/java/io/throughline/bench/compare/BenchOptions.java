package io.throughline.bench.compare;

import io.throughline.bench.compare.loader.Workload;
import io.throughline.bench.compare.peers.Peer;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What to measure; a picocli mixin. */
public final class BenchOptions {

    /** What the rows of all keys may take together, where nothing else is asked for. */
    private static final long ROWS_BYTES = 64L << 20;

    private static final int USUAL_KEYS = 100_000;
    private static final int KEYS_OF_PUT_ALL_1000 = 4_000;
    private static final int MOST_KEYS = 50_000_000;
    private static final int SMALLEST_VALUE = 64;
    private static final int MOST_ROUNDS = 100;
    private static final double SHORTEST_SECONDS = 0.1;
    private static final double LONGEST_SECONDS = 3_600;
    private static final int MOST_CALLERS = 16_384;
    private static final int MOST_CONNECTIONS = 180;
    private static final int MOST_MEMBER_CONNECTIONS = MOST_CONNECTIONS / 3;
    private static final Pattern HEAP = Pattern.compile("[1-9][0-9]{0,6}[kKmMgG]");
    private static final int LOWEST_RATE = 20;
    private static final int HIGHEST_RATE = 1_000_000;
    private static final int MOST_SHARDS = 8;
    private static final int MOST_PARTITIONS = 9_999;

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "PEER",
            defaultValue = "throughline,mapstore,jdbc",
            description = "The peers to measure, as --list names them, or 'all'. Default: ${DEFAULT-VALUE}")
    private List<String> peers = List.of();

    @Option(
            names = "--workloads",
            split = ",",
            paramLabel = "WORKLOAD",
            defaultValue = "put",
            description = "The workloads to run, as --list names them, or 'all'. Default: ${DEFAULT-VALUE}")
    private List<String> workloads = List.of();

    @Option(
            names = "--in-flight",
            split = ",",
            paramLabel = "N",
            defaultValue = "1,16,64,256,1024",
            description = "The numbers of concurrent callers to measure. Each caller runs one operation at a"
                    + " time. Default: ${DEFAULT-VALUE}")
    private List<Integer> inFlight = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "The number of rounds. The order of the peers changes from round to round. Default:"
                    + " ${DEFAULT-VALUE}")
    private int rounds;

    @Option(
            names = "--same-members",
            description = "Start and warm up the members only once, and let the peers take turns at each workload. This"
                    + " is much quicker and less noisy. All peers then need memory at the same time,"
                    + " and those that wait are paused.")
    private boolean sameMembers;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "5",
            description = "How long to measure each number of callers. Default: ${DEFAULT-VALUE}")
    private double seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            defaultValue = "150s",
            description = "The longest warm-up of each peer on each workload. It ends earlier once the JIT compilers"
                    + " take under 5%% of the CPU time. Default: ${DEFAULT-VALUE}")
    private String warmUp = "150s";

    @Option(
            names = "--finish-in",
            paramLabel = "TIME",
            description =
                    "Shorten the warm-ups so that the run takes about this long at most. It needs --same-members.")
    private @Nullable String finishIn;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description =
                    "The jars of the peer baseline: the lib folder of another build of Throughline, 0.6.0 or later.")
    private @Nullable Path baseline;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            defaultValue = "200",
            description = "The size of each value, such as 200 or 16KiB. Default: ${DEFAULT-VALUE}")
    private String valueBytes = "200";

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "2",
            description = "The number of shards, each with three servers. Default: ${DEFAULT-VALUE}")
    private int shards;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            defaultValue = "271",
            description =
                    "The number of partitions. Each partition writes one key at a time. Default: ${DEFAULT-VALUE}")
    private int partitions;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "The number of keys, which are all stored before the run. Default: 100000, or fewer"
                    + " if they would exceed 64 MiB.")
    private @Nullable Integer keys;

    @Option(
            names = "--zipf-rate",
            paramLabel = "N",
            defaultValue = "2000",
            description = "The calls per second of the workload zipf. A higher rate gives more hits. Default:"
                    + " ${DEFAULT-VALUE}")
    private int zipfRate;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            defaultValue = "512m",
            description = "The heap of each member, written as for -Xmx. Default: ${DEFAULT-VALUE}")
    private String heap = "512m";

    @Option(
            names = "--member-connections",
            paramLabel = "N",
            defaultValue = "5",
            description = "The connections from each of a peer's members to each shard. The default is"
                    + " Throughline's pool-size. Default: ${DEFAULT-VALUE}")
    private int memberConnections;

    @Option(
            names = "--direct-connections",
            paramLabel = "N",
            defaultValue = "160",
            description =
                    "The total connections of a peer that has no members, such as jdbc. Default: ${DEFAULT-VALUE}")
    private int directConnections;

    @Nullable
    Path baseline() {
        return baseline;
    }

    /** @throws CommandFailed if an option is out of its range */
    Plan plan() {
        require(rounds >= 1 && rounds <= MOST_ROUNDS, "--rounds is 1 to " + MOST_ROUNDS);
        require(seconds >= SHORTEST_SECONDS && seconds <= LONGEST_SECONDS, "--seconds is 0.1 to 3600");
        require(
                inFlight.stream().allMatch(count -> count >= 1 && count <= MOST_CALLERS),
                "--in-flight is 1 to " + MOST_CALLERS);
        require(shards >= 1 && shards <= MOST_SHARDS, "--shards is 1 to " + MOST_SHARDS);
        require(
                partitions >= shards && partitions <= MOST_PARTITIONS,
                "--partitions is --shards to " + MOST_PARTITIONS);
        require(
                memberConnections >= 1 && memberConnections <= MOST_MEMBER_CONNECTIONS,
                "--member-connections is 1 to " + MOST_MEMBER_CONNECTIONS);
        require(
                directConnections >= shards && directConnections <= MOST_CONNECTIONS * shards,
                "--direct-connections is --shards to " + MOST_CONNECTIONS + " for each shard");
        require(
                zipfRate >= LOWEST_RATE && zipfRate <= HIGHEST_RATE,
                "--zipf-rate is " + LOWEST_RATE + " to " + HIGHEST_RATE);
        require(HEAP.matcher(heap).matches(), "--heap is as in -Xmx, such as 512m, not '" + heap + "'");
        long bytes = parsed("--value-size", () -> ByteCount.parse(valueBytes).bytes());
        require(bytes >= SMALLEST_VALUE && bytes <= 1 << 20, "--value-size is " + SMALLEST_VALUE + " to 1 MiB");
        int keyCount = keys == null ? (int) Math.max(4_096, Math.min(USUAL_KEYS, ROWS_BYTES / bytes)) : keys;
        int callers = inFlight.stream().mapToInt(Integer::intValue).max().orElse(1);
        require(
                keyCount >= 2 * callers && keyCount <= MOST_KEYS,
                "--keys is at least twice --in-flight, as each key takes one put at a time, and " + MOST_KEYS
                        + " at most");
        List<Workload> wanted = named(workloads, Workload::named, Workload.values(), "--workloads");
        if (keyCount < KEYS_OF_PUT_ALL_1000) {
            require(
                    !workloads.contains(Workload.PUT_ALL_1000.id()),
                    "--keys is at least " + KEYS_OF_PUT_ALL_1000 + " for put-all-1000");
            wanted = wanted.stream()
                    .filter(workload -> workload != Workload.PUT_ALL_1000)
                    .toList();
        }
        require(
                !wanted.contains(Workload.OPEN_80)
                        || wanted.subList(0, wanted.indexOf(Workload.OPEN_80)).contains(Workload.PUT),
                "--workloads: open-80 comes after put, whose most it is a share of");
        List<Peer> compared = named(peers, Peer::named, Peer.values(), "--peers");
        if (baseline == null) {
            require(!peers.contains(Peer.BASELINE.id()), "The peer baseline needs --baseline, the folder of its jars");
            compared = compared.stream().filter(peer -> peer != Peer.BASELINE).toList();
        } else {
            require(compared.contains(Peer.BASELINE), "--baseline needs baseline among the --peers");
            require(Files.isDirectory(baseline), "--baseline is a folder of jars, but " + baseline + " is no folder");
        }
        if (workloads.contains(Workload.FREEZE.id())) {
            require(
                    wanted.size() == 1 && !sameMembers,
                    "The workload freeze needs new members for each turn. Run it alone, and without --same-members");
            for (Peer peer : compared) {
                require(
                        peer.grid() != Peer.Grid.NONE && peer != Peer.DIRECT,
                        "The workload freeze needs puts that go to members. Leave " + peer.id() + " out of --peers");
                require(
                        peer != Peer.EMBEDDED,
                        "The workload freeze needs puts that block no thread. Leave embedded out of --peers");
            }
        } else {
            wanted = wanted.stream()
                    .filter(workload -> workload != Workload.FREEZE)
                    .toList();
        }
        String limit = finishIn;
        require(limit == null || sameMembers, "--finish-in needs --same-members");
        return new Plan(
                compared,
                wanted,
                inFlight.stream().distinct().toList(),
                rounds,
                duration("--warm-up", warmUp),
                wanted.contains(Workload.FREEZE)
                        ? Duration.ofSeconds(Freeze.STEP_SECONDS)
                        : Duration.ofMillis(Math.round(seconds * 1e3)),
                shards,
                partitions,
                keyCount,
                (int) bytes,
                heap,
                memberConnections,
                directConnections,
                sameMembers,
                zipfRate,
                limit == null
                        ? Duration.ZERO
                        : parsed("--finish-in", () -> TimeSpan.parse(limit).duration()));
    }

    private static <T> List<T> named(List<String> ids, Function<String, Optional<T>> find, T[] all, String option) {
        if (ids.contains("all")) {
            return List.of(all);
        }
        List<T> found = new ArrayList<>();
        for (String id : ids) {
            found.add(find.apply(id)
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.USAGE, option + ": there is no '" + id + "'; see ./grid bench --list")));
        }
        return found.stream().distinct().toList();
    }

    private static Duration duration(String option, String text) {
        Duration duration = parsed(option, () -> TimeSpan.parse(text).duration());
        require(
                duration.toMillis() >= 100 && duration.toMinutes() <= 60,
                option + " is 100ms to 1h, not '" + text + "'");
        return duration;
    }

    private static <T> T parsed(String option, java.util.function.Supplier<T> parse) {
        try {
            return parse.get();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, option + ": " + e.getMessage(), e);
        }
    }

    private static void require(boolean met, String otherwise) {
        if (!met) {
            throw new CommandFailed(ExitCode.USAGE, otherwise + ".");
        }
    }
}
