package io.throughline.bench.load;

import io.throughline.bench.load.format.ValueForm;
import io.throughline.bench.load.generator.Dataset;
import io.throughline.bench.load.generator.HotKeys;
import io.throughline.bench.load.generator.LoadShape;
import io.throughline.bench.load.ledger.KeyNames;
import io.throughline.bench.load.ledger.StampedValues;
import io.throughline.cli.sizing.ByteCount;
import io.throughline.cli.sizing.TimeSpan;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What load to make; a picocli mixin. */
public final class LoadOptions {

    private static final int SHORTEST_VALUE = StampedValues.shortest(new KeyNames("xxxxxx", 1));
    private static final double HIGHEST_READ_SHARE = 0.99;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "2500",
            description = "Puts per second. Default: ${DEFAULT-VALUE}")
    private double rate;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long to measure. Default: ${DEFAULT-VALUE}")
    private String duration = "60s";

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to run before measuring, so that the JIT compilers can do their work. These"
                    + " operations are verified too. Default: ${DEFAULT-VALUE}")
    private String warmUp = "10s";

    @Option(
            names = "--read-share",
            paramLabel = "SHARE",
            defaultValue = "0.5",
            description = "The share of gets among all operations. Default: ${DEFAULT-VALUE}")
    private double readShare;

    @Option(
            names = "--recent-share",
            paramLabel = "SHARE",
            defaultValue = "0.9",
            description = "The share of gets that read one of the last 1,024 keys written. The others read any"
                    + " key that this run has written. Default: ${DEFAULT-VALUE}")
    private double recentShare;

    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "100000",
            description = "The number of keys. Default: ${DEFAULT-VALUE}")
    private int keys;

    @Option(
            names = "--hot",
            paramLabel = "KEYS:SHARE",
            description = "Send a share of the puts to a few hot keys. For example, 100:0.5 sends half of them to 100"
                    + " keys. Each key takes one put at a time, so a put goes to another key if all hot keys are"
                    + " busy. Default: no hot keys.")
    private @Nullable String hot;

    @Option(
            names = "--value-bytes",
            paramLabel = "SIZE",
            defaultValue = "200",
            description = "The size of each value, such as 200 or 16KiB. Default: ${DEFAULT-VALUE}")
    private String valueBytes = "200";

    @Option(
            names = "--map",
            paramLabel = "MAP",
            defaultValue = "kv",
            description = "The name of the map. It may have any key-format and value-format. Default: ${DEFAULT-VALUE}")
    private String map = "kv";

    @Option(
            names = "--in-flight",
            paramLabel = "N",
            defaultValue = "2048",
            description = "The maximum number of concurrent puts, and also of concurrent gets. Further"
                    + " operations wait in a backlog. Default: ${DEFAULT-VALUE}")
    private int inFlight;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the random load, for repeating a run. Default: a new seed, which is printed.")
    private @Nullable Long seed;

    @Option(
            names = "--freeze-member",
            description = "Freeze one member with SIGSTOP in the middle of the load. It stays frozen for 20 s or a"
                    + " third of --duration, whichever is shorter, unless it is expelled and ended before that. The"
                    + " clients have Hazelcast's default settings. The report shows the load before, during and"
                    + " after. This needs a grid that './grid up' has started.")
    private boolean freezeMember;

    @Option(
            names = "--require-rate",
            description = "Exit with 9 if an operation fails or the grid does not hold the rate.")
    private boolean requireRate;

    @Option(
            names = "--find-max",
            description = "Find the highest rate that the grid sustains, and then run it for --duration. The"
                    + " search starts at --rate, doubles it, and then bisects.")
    private boolean findMax;

    @Option(
            names = "--search-step",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long --find-max tries each rate. Default: ${DEFAULT-VALUE}")
    private String searchStep = "10s";

    @Option(
            names = "--patience",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "How long the checks wait for servers that are down or behind. Default: ${DEFAULT-VALUE}")
    private String patience = "60s";

    /** @throws CommandFailed if an option is out of its range */
    LoadPlan plan() {
        require(rate > 0 && rate <= 1e6, "--rate is above 0 and at most 1000000");
        require(readShare >= 0 && readShare <= HIGHEST_READ_SHARE, "--read-share is 0 to " + HIGHEST_READ_SHARE);
        require(recentShare >= 0 && recentShare <= 1, "--recent-share is 0 to 1");
        require(keys >= 1 && keys <= KeyNames.MAX_KEYS, "--keys is 1 to " + KeyNames.MAX_KEYS);
        require(inFlight >= 1, "--in-flight is 1 or more");
        require(!(freezeMember && findMax), "--freeze-member needs a fixed rate, so leave out --find-max");
        try {
            HotKeys hotKeys = hot == null ? HotKeys.NONE : HotKeys.parse(hot);
            require(hotKeys.keys() < keys, "--hot names fewer keys than --keys");
            TimeSpan span = TimeSpan.parse(duration);
            TimeSpan step = TimeSpan.parse(searchStep);
            require(!span.duration().isZero() && !step.duration().isZero(), "--duration and --search-step are above 0");
            Dataset dataset = new Dataset(
                    keys,
                    (int) Math.min(
                            Integer.MAX_VALUE, ByteCount.parse(valueBytes).bytes()),
                    hotKeys,
                    recentShare,
                    seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed);
            return new LoadPlan(
                    new LoadShape(rate, readShare, span.duration(), inFlight),
                    dataset,
                    TimeSpan.parse(warmUp).duration(),
                    findMax,
                    freezeMember,
                    step.duration(),
                    TimeSpan.parse(patience).duration());
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    boolean requiresRate() {
        return requireRate;
    }

    /** @throws CommandFailed if the grid has no such map, or it doesn't take such values */
    GridMapConfig map(GridConfig config) {
        GridMapConfig found = config.map(map)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "There is no map '" + map + "' in " + config.file() + ", which has "
                                + config.tables().stream()
                                        .map(GridMapConfig::name)
                                        .collect(Collectors.joining(", "))
                                + "."));
        require(
                !found.hasUserTable(),
                "The map '" + map + "' is on a table of yours, into which a load does not write its made-up rows");
        long bytes = ByteCount.parse(valueBytes).bytes();
        int shortest = SHORTEST_VALUE + ValueForm.of(found.valueFormat()).extraBytes();
        require(
                bytes >= shortest && bytes <= found.maxValueBytes(),
                "--value-bytes is " + shortest + " (key, version and checksum) to " + found.maxValueBytes()
                        + " (max-value-bytes of the map '" + map + "')");
        return found;
    }

    private static void require(boolean met, String otherwise) {
        if (!met) {
            throw new CommandFailed(ExitCode.USAGE, otherwise + ".");
        }
    }
}
