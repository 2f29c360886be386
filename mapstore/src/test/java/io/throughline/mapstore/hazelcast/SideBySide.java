package io.throughline.mapstore.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.writer.GridMembers;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
public final class SideBySide {

    private static final int ROUNDS = Integer.getInteger("rounds", 10);
    private static final long TURN_MILLIS = Long.getLong("turnMillis", 1_000);
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(Long.getLong("warmUpSeconds", 20));
    private static final double WARM_BELOW_PERCENT = 5;

    /** The JVM counts a compilation only at its end, so a long one makes a round look quiet. */
    private static final int QUIET_ROUNDS = 3;

    /** @param entries that each call reads or writes */
    public record Workload(int callers, int entries, Function<IMap<String, String>, CompletionStage<?>> call) {}

    /** CPU time and allocated bytes are for one entry, and include the client's. */
    public record Turn(double perSecond, double cpuMicros, double allocatedBytes, double p50Millis, double p99Millis) {}

    /** The JVM reports the compilers' elapsed time, so their share is overstated on a busy machine. */
    private record Clocks(long compilingMillis, long cpuNanos) {

        static Clocks now() {
            return new Clocks(
                    ManagementFactory.getCompilationMXBean().getTotalCompilationTime(),
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getProcessCpuTime());
        }

        double percentCompilingSince() {
            Clocks now = now();
            return 100 * (now.compilingMillis - compilingMillis) * 1e6 / (now.cpuNanos - cpuNanos);
        }
    }

    private SideBySide() {}

    /** Prints the medians of both sides, and the median and spread of their ratios. {@code -Drounds} sets the number of turns. */
    public static void compare(String name, Callable<Turn> on, Callable<Turn> off) throws Exception {
        List<Turn> with = new ArrayList<>();
        List<Turn> without = new ArrayList<>();
        warmUp(name, on, off);
        Clocks began = Clocks.now();
        for (int round = 0; round < ROUNDS; round++) {
            for (boolean isOn : List.of(round % 2 == 0, round % 2 != 0)) {
                (isOn ? with : without).add((isOn ? on : off).call());
            }
        }
        print(name, "compiling took %.1f %% of the measured rounds", began.percentCompilingSince());
        report(name, "per second", with, without, Turn::perSecond);
        report(name, "CPU, us", with, without, Turn::cpuMicros);
        report(name, "bytes", with, without, Turn::allocatedBytes);
        report(name, "p50, ms", with, without, Turn::p50Millis);
        report(name, "p99, ms", with, without, Turn::p99Millis);
    }

    /** Returns the turn of one call that reads or writes so many entries. */
    public static Turn ofOneCall(int entries, Runnable call) {
        Map<Long, Long> allocatedBefore = allocatedByThread();
        long cpuBefore = Clocks.now().cpuNanos();
        long began = System.nanoTime();
        call.run();
        double millis = (System.nanoTime() - began) / 1e6;
        double cpuMicros = (Clocks.now().cpuNanos() - cpuBefore) / 1e3;
        return new Turn(
                entries * 1e3 / millis,
                cpuMicros / entries,
                (double) allocatedSince(allocatedBefore) / entries,
                millis,
                millis);
    }

    private static void warmUp(String name, Callable<Turn> on, Callable<Turn> off) throws Exception {
        long began = System.nanoTime();
        double compiling;
        int quietRounds = 0;
        do {
            Clocks round = Clocks.now();
            on.call();
            off.call();
            compiling = round.percentCompilingSince();
            quietRounds = compiling < WARM_BELOW_PERCENT ? quietRounds + 1 : 0;
        } while (quietRounds < QUIET_ROUNDS && System.nanoTime() - began < LONGEST_WARM_UP.toNanos());
        print(
                name,
                "%s after %.0f s, with compiling at %.1f %%",
                quietRounds == QUIET_ROUNDS ? "warm" : "NOT WARM (raise -DwarmUpSeconds)",
                (System.nanoTime() - began) / 1e9,
                compiling);
    }

    // The annotation that Error Prone asks for is not on the class path.
    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String name, String format, Object... figures) {
        System.out.printf("%-42s %s%n", name, String.format(Locale.ROOT, format, figures));
        System.out.flush();
    }

    private static void report(
            String name, String what, List<Turn> with, List<Turn> without, ToDoubleFunction<Turn> figure) {
        double[] ratios = IntStream.range(0, ROUNDS)
                .mapToDouble(round -> figure.applyAsDouble(with.get(round)) / figure.applyAsDouble(without.get(round)))
                .sorted()
                .toArray();
        print(
                name,
                "%-10s with %9.1f  without %9.1f  ratio %.2f, quartiles %.2f to %.2f, range %.2f to %.2f",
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

    private static Map<Long, Long> allocatedByThread() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long[] ids = threads.getAllThreadIds();
        long[] bytes = threads.getThreadAllocatedBytes(ids);
        Map<Long, Long> allocated = new HashMap<>();
        IntStream.range(0, ids.length).forEach(index -> allocated.put(ids[index], bytes[index]));
        return allocated;
    }

    /** Leaves out the threads that have ended meanwhile. */
    private static long allocatedSince(Map<Long, Long> before) {
        return allocatedByThread().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }

    /** A grid of three members, and a client of it. */
    public static final class Side implements AutoCloseable {

        private final EmbeddedGrid grid;
        private final HazelcastInstance client;

        private final Queue<Long> latencies = new ConcurrentLinkedQueue<>();
        private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private volatile boolean calling;

        public Side(GridDatabase database, UnaryOperator<String> settings) {
            this.grid = EmbeddedGrid.start(database, 3, settings, Side::configure);
            grid.kv().get("assigns the partitions");
            grid.awaitSafe();
            ClientConfig config = new ClientConfig()
                    .setClusterName(grid.member(0).getConfig().getClusterName())
                    .setBackupAckToClientEnabled(false);
            config.getNetworkConfig()
                    .addAddress(GridMembers.text(
                            grid.member(0).getCluster().getLocalMember().getAddress()));
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            this.client = HazelcastClient.newHazelcastClient(config);
        }

        public IMap<String, String> map(String name) {
            return client.getMap(name);
        }

        public HazelcastInstance client() {
            return client;
        }

        public void dropCopies(String map) {
            new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map);
        }

        /** Returns the map kv without the rows and entries that earlier workloads have left. */
        IMap<String, String> emptyKv() {
            List.of("shard-1", "shard-2").forEach(shard -> grid.database().execute(shard, "TRUNCATE kv.entries"));
            dropCopies("kv");
            return map("kv");
        }

        /** As {@code ./grid up} on two cores. The two grids share a range of ports, and must not keep asking each other to merge. */
        private static void configure(Config config) {
            config.setProperty("hazelcast.operation.thread.count", "1")
                    .setProperty("hazelcast.io.thread.count", "1")
                    .setProperty("hazelcast.partition.max.parallel.migrations", "2")
                    .setProperty("hazelcast.merge.first.run.delay.seconds", "3600");
        }

        /** @param migrates whether the turn lasts while a member gives its partitions away and gets them back */
        public Turn takeTurn(String name, Workload workload, boolean migrates) throws InterruptedException {
            IMap<String, String> map = map(name);
            latencies.clear();
            Map<Long, Long> allocatedBefore = allocatedByThread();
            long cpuBefore = Clocks.now().cpuNanos();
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
            double cpuMicros = (Clocks.now().cpuNanos() - cpuBefore) / 1e3;
            long allocated = allocatedSince(allocatedBefore);
            assertThat(failures).isEmpty();
            double[] millis = latencies.stream()
                    .mapToDouble(nanos -> nanos / 1e6)
                    .sorted()
                    .toArray();
            double entries = (double) millis.length * workload.entries();
            return new Turn(
                    entries / seconds,
                    cpuMicros / entries,
                    allocated / entries,
                    quantile(millis, 0.5),
                    quantile(millis, 0.99));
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
