package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.sun.management.OperatingSystemMXBean;
import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.writer.GridMembers;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures what each speed-up brings. The build does not run it; docs/reference/performance.md has the command and the results.
 *
 * <p>Two grids run side by side in this JVM, one with the speed-up and one without. They take turns under the same load, so both meet the
 * same compiled code and the same noise. {@code -DspeedUps=a,b} selects speed-ups, and {@code -Drounds} sets the number of turns.
 */
@ExtendWith(SharedShards.class)
class SpeedUpsBenchmark {

    /** Compares two equal grids, which shows the noise. */
    private static final String CONTROL = "none";

    private static final int ROUNDS = Integer.getInteger("rounds", 10);
    private static final int WARM_UP_ROUNDS = 3;
    private static final long TURN_MILLIS = 1_500;
    private static final String VALUE = "v".repeat(200);
    private static final int KEYS = 100_000;

    /** @param entries that each call reads or writes */
    private record Workload(int callers, int entries, Function<IMap<String, String>, CompletionStage<?>> call) {}

    private record Turn(double perSecond, double cpuMicros, double p50Millis, double p99Millis) {}

    static Stream<String> speedUps() {
        String chosen = System.getProperty("speedUps");
        return chosen != null
                ? Stream.of(chosen.split(",", -1))
                : Stream.concat(
                        Stream.of(CONTROL), Patch.of(Kind.SPEED_UP).stream().map(Patch::key));
    }

    private static Workload workloadOf(String speedUp) {
        return switch (speedUp) {
            case CONTROL, "stacked-stores", "coalesced-writes", "inline-backup-acks" ->
                new Workload(256, 1, map -> map.setAsync(key(KEYS), VALUE));
            case "early-loads" -> new Workload(256, 1, map -> map.getAsync(key(KEYS)));
            case "direct-hits" ->
                new Workload(
                        256, 1, map -> random(20) == 0 ? map.setAsync(key(1_000), VALUE) : map.getAsync(key(1_000)));
            case "shared-commits" -> new Workload(1, 2_000, map -> map.putAllAsync(entries(2_000)));
            case "store-pool" -> new Workload(256, 1, map -> map.removeAsync(key(KEYS)));
            case "prompt-migrations" -> new Workload(16, 1, map -> map.setAsync(key(KEYS), VALUE));
            default -> throw new IllegalArgumentException("there is no workload for " + speedUp);
        };
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static String key(int keys) {
        return "key-" + random(keys);
    }

    private static Map<String, String> entries(int count) {
        Map<String, String> entries = new HashMap<>();
        while (entries.size() < count) {
            entries.put(key(KEYS), VALUE);
        }
        return entries;
    }

    @ParameterizedTest
    @MethodSource("speedUps")
    void compare(String speedUp, GridDatabase first, GridDatabase second) throws InterruptedException {
        List<Turn> with = new ArrayList<>();
        List<Turn> without = new ArrayList<>();
        String setting = speedUp.equals(CONTROL) ? "" : "speed-ups: {" + speedUp + ": false}\n";
        try (Side on = new Side(first, "");
                Side off = new Side(second, setting)) {
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                for (Side side : round % 2 == 0 ? List.of(on, off) : List.of(off, on)) {
                    Turn turn = side.takeTurn(workloadOf(speedUp), speedUp.equals(Patch.PROMPT_MIGRATIONS.key()));
                    if (round >= WARM_UP_ROUNDS) {
                        (side == on ? with : without).add(turn);
                    }
                }
            }
        }
        report(speedUp, "per second", with, without, Turn::perSecond);
        report(speedUp, "CPU, us", with, without, Turn::cpuMicros);
        report(speedUp, "p50, ms", with, without, Turn::p50Millis);
        report(speedUp, "p99, ms", with, without, Turn::p99Millis);
    }

    private static void report(
            String speedUp, String what, List<Turn> with, List<Turn> without, ToDoubleFunction<Turn> figure) {
        double[] ratios = IntStream.range(0, ROUNDS)
                .mapToDouble(round -> figure.applyAsDouble(with.get(round)) / figure.applyAsDouble(without.get(round)))
                .sorted()
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "speed-up %-18s %-10s with %9.1f  without %9.1f  ratio %.2f, quartiles %.2f to %.2f, range %.2f to %.2f%n",
                speedUp,
                what,
                quantile(with.stream().mapToDouble(figure).sorted().toArray(), 0.5),
                quantile(without.stream().mapToDouble(figure).sorted().toArray(), 0.5),
                quantile(ratios, 0.5),
                quantile(ratios, 0.25),
                quantile(ratios, 0.75),
                quantile(ratios, 0),
                quantile(ratios, 1));
    }

    private static double quantile(double[] sorted, double share) {
        double position = share * (sorted.length - 1);
        double below = sorted[(int) position];
        return below + (position - (int) position) * (sorted[(int) Math.ceil(position)] - below);
    }

    /** A grid of three members, and a client of it. */
    private static final class Side implements AutoCloseable {

        private final EmbeddedGrid grid;
        private final HazelcastInstance client;
        private final IMap<String, String> map;
        private final Queue<Long> latencies = new ConcurrentLinkedQueue<>();
        private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private volatile boolean calling;

        Side(GridDatabase database, String setting) {
            this.grid = EmbeddedGrid.start(database, 3, yaml -> setting + yaml, Side::configure);
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            ClientConfig config = new ClientConfig()
                    .setClusterName(grid.member(0).getConfig().getClusterName())
                    .setBackupAckToClientEnabled(false);
            config.getNetworkConfig()
                    .addAddress(GridMembers.text(
                            grid.member(0).getCluster().getLocalMember().getAddress()));
            this.client = HazelcastClient.newHazelcastClient(config);
            this.map = client.getMap("kv");
        }

        /** As {@code ./grid up} on two cores. The two grids share a range of ports, and must not keep asking each other to merge. */
        private static void configure(Config config) {
            config.setProperty("hazelcast.operation.thread.count", "1")
                    .setProperty("hazelcast.io.thread.count", "1")
                    .setProperty("hazelcast.partition.max.parallel.migrations", "2")
                    .setProperty("hazelcast.merge.first.run.delay.seconds", "3600");
        }

        /** @param migrates whether the turn lasts while a member gives its partitions away and gets them back */
        Turn takeTurn(Workload workload, boolean migrates) throws InterruptedException {
            OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            latencies.clear();
            long cpuBefore = system.getProcessCpuTime();
            long began = System.nanoTime();
            calling = true;
            List<CompletableFuture<Void>> callers = Stream.generate(CompletableFuture<Void>::new)
                    .limit(workload.callers())
                    .toList();
            callers.forEach(ended -> callAgain(workload, ended));
            if (migrates) {
                grid.member(2).getCluster().demoteLocalDataMember();
                grid.member(2).getCluster().promoteLocalLiteMember();
                grid.awaitSafe();
            } else {
                Thread.sleep(TURN_MILLIS);
            }
            calling = false;
            callers.forEach(CompletableFuture::join);
            double seconds = (System.nanoTime() - began) / 1e9;
            double cpuMicros = (system.getProcessCpuTime() - cpuBefore) / 1e3;
            assertThat(failures).isEmpty();
            double[] millis = latencies.stream()
                    .mapToDouble(nanos -> nanos / 1e6)
                    .sorted()
                    .toArray();
            double entries = (double) millis.length * workload.entries();
            return new Turn(entries / seconds, cpuMicros / entries, quantile(millis, 0.5), quantile(millis, 0.99));
        }

        private void callAgain(Workload workload, CompletableFuture<Void> ended) {
            if (!calling) {
                ended.complete(null);
                return;
            }
            long began = System.nanoTime();
            var unused = workload.call().apply(map).whenCompleteAsync((answer, failure) -> {
                latencies.add(System.nanoTime() - began);
                if (failure != null) {
                    failures.add(failure);
                }
                callAgain(workload, ended);
            });
        }

        @Override
        public void close() {
            client.shutdown();
            grid.close();
        }
    }
}
