package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.sun.management.OperatingSystemMXBean;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.MemberMaps;
import io.throughline.mapstore.writer.GridMembers;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lets a load with something and the same load without it take turns, so that both meet the same compiled code and the same noise. */
final class SideBySide {

    private static final int ROUNDS = Integer.getInteger("rounds", 10);
    private static final int WARM_UP_ROUNDS = Math.min(3, ROUNDS);
    private static final long TURN_MILLIS = 1_500;

    /** @param entries that each call reads or writes */
    record Workload(int callers, int entries, Function<IMap<String, String>, CompletionStage<?>> call) {}

    record Turn(double perSecond, double cpuMicros, double p50Millis, double p99Millis) {}

    private SideBySide() {}

    /** Prints the medians of both sides, and the median and spread of their ratios. {@code -Drounds} sets the number of turns. */
    static void compare(String name, Callable<Turn> on, Callable<Turn> off) throws Exception {
        List<Turn> with = new ArrayList<>();
        List<Turn> without = new ArrayList<>();
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
            for (boolean isOn : List.of(round % 2 == 0, round % 2 != 0)) {
                Turn turn = (isOn ? on : off).call();
                if (round >= WARM_UP_ROUNDS) {
                    (isOn ? with : without).add(turn);
                }
            }
        }
        report(name, "per second", with, without, Turn::perSecond);
        report(name, "CPU, us", with, without, Turn::cpuMicros);
        report(name, "p50, ms", with, without, Turn::p50Millis);
        report(name, "p99, ms", with, without, Turn::p99Millis);
    }

    private static void report(
            String name, String what, List<Turn> with, List<Turn> without, ToDoubleFunction<Turn> figure) {
        double[] ratios = IntStream.range(0, ROUNDS)
                .mapToDouble(round -> figure.applyAsDouble(with.get(round)) / figure.applyAsDouble(without.get(round)))
                .sorted()
                .toArray();
        System.out.printf(
                Locale.ROOT,
                "%-27s %-10s with %9.1f  without %9.1f  ratio %.2f, quartiles %.2f to %.2f, range %.2f to %.2f%n",
                name,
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
    static final class Side implements AutoCloseable {

        private final EmbeddedGrid grid;
        private final HazelcastInstance client;

        private final Queue<Long> latencies = new ConcurrentLinkedQueue<>();
        private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private volatile boolean calling;

        Side(GridDatabase database, UnaryOperator<String> settings) {
            this.grid = EmbeddedGrid.start(database, 3, settings, Side::configure);
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            ClientConfig config = new ClientConfig()
                    .setClusterName(grid.member(0).getConfig().getClusterName())
                    .setBackupAckToClientEnabled(false);
            config.getNetworkConfig()
                    .addAddress(GridMembers.text(
                            grid.member(0).getCluster().getLocalMember().getAddress()));
            this.client = HazelcastClient.newHazelcastClient(config);
        }

        IMap<String, String> map(String name) {
            return client.getMap(name);
        }

        void dropCopies(String map) {
            new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map);
        }

        /** As {@code ./grid up} on two cores. The two grids share a range of ports, and must not keep asking each other to merge. */
        private static void configure(Config config) {
            config.setProperty("hazelcast.operation.thread.count", "1")
                    .setProperty("hazelcast.io.thread.count", "1")
                    .setProperty("hazelcast.partition.max.parallel.migrations", "2")
                    .setProperty("hazelcast.merge.first.run.delay.seconds", "3600");
        }

        /** @param migrates whether the turn lasts while a member gives its partitions away and gets them back */
        Turn takeTurn(String name, Workload workload, boolean migrates) throws InterruptedException {
            OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            IMap<String, String> map = map(name);
            latencies.clear();
            long cpuBefore = system.getProcessCpuTime();
            long began = System.nanoTime();
            calling = true;
            List<CompletableFuture<Void>> callers = Stream.generate(CompletableFuture<Void>::new)
                    .limit(workload.callers())
                    .toList();
            callers.forEach(ended -> callAgain(map, workload, ended));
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

        private void callAgain(IMap<String, String> map, Workload workload, CompletableFuture<Void> ended) {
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
                callAgain(map, workload, ended);
            });
        }

        @Override
        public void close() {
            client.shutdown();
            grid.close();
        }
    }
}
