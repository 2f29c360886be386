package io.throughline.torture;

import io.throughline.cli.CommandFailed;
import io.throughline.cli.ExitCode;
import io.throughline.torture.clients.Children;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.nemesis.FaultName;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to torture; a picocli mixin. */
public final class TortureOptions {

    private static final Map<String, ClientKind> CLIENTS = new TreeMap<>(Map.of(
            "java", ClientKind.PLAIN,
            "resilient", ClientKind.RESILIENT,
            "embedded", ClientKind.EMBEDDED,
            "python", ClientKind.PYTHON,
            "strategy", ClientKind.STRATEGY));

    private static final List<String> NO_FAULTS = List.of("none");

    /** Members refuse to start with a longer time to live, unless other settings grow with it. */
    private static final int SHIPPED_TTL_SECONDS = 5;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "For how long clients work and faults come. Default: 60")
    private int seconds = 60;

    @Option(names = "--once", description = "End as soon as each fault has been once, at the latest after --seconds.")
    private boolean once;

    @Option(
            names = "--faults",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Which faults, as kill-member,stall-primary, or none; --list-faults tells what each does. Default:"
                            + " all that this machine allows")
    private @Nullable List<String> faults;

    @Option(
            names = "--ttl",
            paramLabel = "SECONDS",
            description = "The time to live of the map, 1 to 5. Default: 5, and 1 with --faults none")
    private @Nullable Integer ttl;

    @Option(
            names = "--pause",
            paramLabel = "MILLIS",
            defaultValue = "40",
            description = "How long each thread of a client pauses between its turns, on average. Default: 40")
    private int pause = 40;

    @Option(
            names = "--clients",
            paramLabel = "NAMES",
            split = ",",
            description =
                    "Which clients, one of each name: java (the stock client), resilient, embedded (a member in an"
                            + " application), python, strategy (a stock client with a partitioning strategy). Default:"
                            + " java,java,resilient,resilient,embedded, strategy for the routed keys, and python where it is there")
    private @Nullable List<String> clients;

    @Option(
            names = "--keys",
            paramLabel = "NAMES",
            split = ",",
            description = "Which kinds of keys, as claim,mixed (docs/torture.md). Default: all")
    private @Nullable List<String> keys;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The same seed gives the same faults in the same order. Default: another each time; it is"
                    + " printed")
    private @Nullable Long seed;

    @Option(
            names = "--python",
            paramLabel = "FILE",
            defaultValue = "python3",
            description = "Interpreter that has clients/python, or finds it by PYTHONPATH. Default: python3")
    private String python = "python3";

    /**
     * Makes the folder of the run.
     *
     * @param say told what is left out
     * @throws CommandFailed if an option is out of its range, or asks for what this machine doesn't allow
     */
    TorturePlan plan(Consumer<String> say) {
        if (seconds < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--seconds is 1 or more");
        }
        if (pause < 1) {
            throw new CommandFailed(ExitCode.USAGE, "--pause is " + pause + " and must be 1 or more milliseconds");
        }
        List<FaultName> possible = faults(say);
        if (once && possible.isEmpty()) {
            throw new CommandFailed(ExitCode.USAGE, "--once needs a fault; with --faults none, use --seconds alone");
        }
        Duration timeToLive = ttl(possible);
        List<Workload> used = keys == null
                ? List.of(Workload.values())
                : keys.stream().map(TortureOptions::named).toList();
        List<ClientKind> there = clients(used, say);
        refuseIdle(there, used);
        return new TorturePlan(
                Duration.ofSeconds(seconds),
                once,
                possible,
                timeToLive,
                Duration.ofMillis(pause),
                there,
                used,
                seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed,
                RunFolder.make(),
                python);
    }

    private Duration ttl(List<FaultName> possible) {
        if (ttl == null) {
            return Duration.ofSeconds(possible.isEmpty() ? 1 : SHIPPED_TTL_SECONDS);
        }
        if (ttl < 1 || ttl > SHIPPED_TTL_SECONDS) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--ttl is " + ttl + " and must be 1 to " + SHIPPED_TTL_SECONDS + " seconds");
        }
        return Duration.ofSeconds(ttl);
    }

    private List<FaultName> faults(Consumer<String> say) {
        if (NO_FAULTS.equals(faults)) {
            return List.of();
        }
        if (faults != null) {
            return faults.stream().map(TortureOptions::wanted).toList();
        }
        return Stream.of(FaultName.values())
                .filter(fault -> {
                    Optional<String> obstacle = Obstacles.to(fault);
                    obstacle.ifPresent(why -> say.accept("Without " + fault.text() + ": " + why));
                    return obstacle.isEmpty();
                })
                .toList();
    }

    private static FaultName wanted(String name) {
        try {
            FaultName fault = FaultName.of(name);
            Obstacles.to(fault).ifPresent(why -> {
                throw new CommandFailed(ExitCode.USAGE, name + " can't be had here: " + why);
            });
            return fault;
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--faults: " + e.getMessage() + "; --list-faults tells which there are", e);
        }
    }

    private List<ClientKind> clients(List<Workload> used, Consumer<String> say) {
        if (clients != null) {
            return clients.stream().map(name -> kind(name)).toList();
        }
        List<ClientKind> all = new ArrayList<>(List.of(
                ClientKind.PLAIN, ClientKind.PLAIN, ClientKind.RESILIENT, ClientKind.RESILIENT, ClientKind.EMBEDDED));
        if (used.contains(Workload.ROUTED)) {
            all.add(ClientKind.STRATEGY);
        }
        if (Children.canRun(python)) {
            all.add(ClientKind.PYTHON);
        } else {
            say.accept("Without python: " + withoutPython());
        }
        return all;
    }

    private void refuseIdle(List<ClientKind> there, List<Workload> used) {
        there.stream()
                .filter(kind -> Workload.of(kind).stream().noneMatch(used::contains))
                .findFirst()
                .ifPresent(idle -> {
                    throw new CommandFailed(
                            ExitCode.USAGE,
                            "--keys: " + idle.name().toLowerCase(Locale.ROOT) + " clients use none of " + keys);
                });
    }

    private static Workload named(String name) {
        try {
            return Workload.named(name);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--keys: " + e.getMessage(), e);
        }
    }

    private ClientKind kind(String name) {
        ClientKind kind = CLIENTS.get(name.toLowerCase(Locale.ROOT));
        if (kind == null) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--clients: there is none named '" + name + "', but " + CLIENTS.keySet());
        }
        if (kind == ClientKind.PYTHON && !Children.canRun(python)) {
            throw new CommandFailed(ExitCode.USAGE, "--clients: " + withoutPython());
        }
        return kind;
    }

    private String withoutPython() {
        return python + " can't import throughline; install clients/python into it, name another with --python, or set"
                + " PYTHONPATH.";
    }
}
