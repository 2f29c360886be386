package io.throughline.mapstore.hazelcast;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.PatchStatus.Kind;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Workload;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures what each speed-up brings. The build does not run it; docs/internals/contributing.md has the command.
 *
 * <p>Two grids run side by side in this JVM, one with the speed-up and one without. They take turns under the same load, so both meet the
 * same compiled code and the same noise. The grid with all speed-ups starts only once.
 */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SpeedUpsBenchmark {

    /** Compares two equal grids, which shows the noise. */
    private static final String CONTROL = "none";

    private static final String VALUE = "v".repeat(200);
    private static final int KEYS = 100_000;
    private static final int HOT_KEYS = 1_000;
    private static final int IN_FLIGHT = 256;
    private static final double[] ZIPF_SUMS = zipfSums(0.99);

    private static final Row SETS = Row.of("sets", IN_FLIGHT, map -> map.setAsync(key(KEYS), VALUE));

    /** @param keysInMemory how many keys are put first, to stay in memory throughout */
    private record Row(String name, Workload workload, int keysInMemory) {

        static Row of(String name, int callers, Function<IMap<String, String>, CompletionStage<?>> call) {
            return new Row(name, new Workload(callers, 1, call), 0);
        }

        static Row ofPutAll(int callers, int entries) {
            return new Row(
                    "put-all-" + entries,
                    new Workload(callers, entries, map -> map.putAllAsync(entries(entries, KEYS))),
                    0);
        }
    }

    private static final class AddOne implements EntryProcessor<String, String, Long> {

        @Override
        public Long process(Map.Entry<String, String> entry) {
            long count = Long.parseLong(Objects.requireNonNullElse(entry.getValue(), "0")) + 1;
            entry.setValue(Long.toString(count));
            return count;
        }
    }

    private Side on;

    @BeforeAll
    void start(GridDatabase database) {
        on = new Side(database, yaml -> yaml);
    }

    @AfterAll
    void stop() {
        on.close();
    }

    static Stream<String> speedUps() {
        List<String> all = Stream.concat(
                        Stream.of(CONTROL), Patch.of(Kind.SPEED_UP).stream().map(Patch::key))
                .toList();
        return chosen("speedUps", all).stream()
                .filter(speedUp -> !chosenRowsOf(speedUp).isEmpty());
    }

    private static List<Row> chosenRowsOf(String speedUp) {
        return rowsOf(speedUp).stream()
                .filter(row -> chosen("workloads", List.of(row.name())).contains(row.name()))
                .toList();
    }

    private static List<String> chosen(String property, List<String> byDefault) {
        String names = System.getProperty(property);
        return names == null ? byDefault : List.of(names.split(",", -1));
    }

    private static List<Row> rowsOf(String speedUp) {
        return switch (speedUp) {
            case CONTROL, "coalesced-writes" -> List.of(SETS);
            case "gathered-writes" -> List.of(SETS, Row.ofPutAll(2, 1_000));
            // A write with a max-idle time is not gathered.
            case "early-stores", "inline-backup-acks" ->
                List.of(Row.of("idle-sets", IN_FLIGHT, map -> map.setAsync(key(KEYS), VALUE, 0, SECONDS, 0, SECONDS)));
            case "early-loads" ->
                List.of(Row.of("idle-puts", IN_FLIGHT, map -> map.putAsync(key(KEYS), VALUE, 0, SECONDS, 0, SECONDS)));
            case "gathered-misses" -> List.of(Row.of("misses", IN_FLIGHT, map -> map.getAsync(key(KEYS))));
            case "direct-hits" ->
                List.of(Row.of(
                        "mixed",
                        IN_FLIGHT,
                        map -> random(20) == 0 ? map.setAsync(key(HOT_KEYS), VALUE) : map.getAsync(key(HOT_KEYS))));
            case "store-pool" -> List.of(Row.of("removes", IN_FLIGHT, map -> map.removeAsync(key(KEYS))));
            case "prompt-migrations" ->
                List.of(Row.of("few-sets", 16, SETS.workload().call()));
            case "combined-writes" ->
                List.of(
                        SETS,
                        Row.of("hot-sets", IN_FLIGHT, map -> map.setAsync(hotKey(), VALUE)),
                        Row.of("hot-puts", IN_FLIGHT, map -> map.putAsync(hotKey(), VALUE)),
                        Row.of("zipf-sets", IN_FLIGHT, map -> map.setAsync(zipfKey(), VALUE)),
                        Row.of("zipf-puts", IN_FLIGHT, map -> map.putAsync(zipfKey(), VALUE)),
                        Row.of("lone-set", 1, SETS.workload().call()));
            case "combined-processors" ->
                List.of(Row.of("counter", IN_FLIGHT, map -> map.submitToKey("counter", new AddOne())));
            case "gathered-hits" ->
                List.of(
                        new Row("get-all", new Workload(2, 100, map -> getAll(map, 100)), HOT_KEYS),
                        new Row(
                                "get-all-absent",
                                new Workload(
                                        2,
                                        100,
                                        map -> CompletableFuture.runAsync(() ->
                                                map.getAll(entries(100, KEYS).keySet()))),
                                0),
                        new Row("lone-get", new Workload(1, 1, map -> map.getAsync(key(HOT_KEYS))), HOT_KEYS));
            // MemberReadsBenchmark in grid-client has the resilient map.
            case "member-reads" -> List.of();
            // The resilient map's deletes in ./grid bench measure this one.
            case "member-evictions" -> List.of();
            default -> throw new IllegalArgumentException("there is no workload for " + speedUp);
        };
    }

    /** Hazelcast has no asynchronous getAll. */
    private static CompletionStage<?> getAll(IMap<String, String> map, int keys) {
        return CompletableFuture.supplyAsync(
                () -> map.getAll(entries(keys, HOT_KEYS).keySet()));
    }

    private static String hotKey() {
        return random(2) == 0 ? "hot" : key(KEYS);
    }

    private static double[] zipfSums(double exponent) {
        double[] sums = IntStream.rangeClosed(1, KEYS)
                .mapToDouble(rank -> Math.pow(rank, -exponent))
                .toArray();
        for (int index = 1; index < KEYS; index++) {
            sums[index] += sums[index - 1];
        }
        return sums;
    }

    private static String zipfKey() {
        int found = Arrays.binarySearch(ZIPF_SUMS, ThreadLocalRandom.current().nextDouble(ZIPF_SUMS[KEYS - 1]));
        return "key-" + (found < 0 ? -found - 1 : found);
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static String key(int keys) {
        return "key-" + random(keys);
    }

    private static Map<String, String> entries(int count, int keys) {
        Map<String, String> entries = new HashMap<>();
        while (entries.size() < count) {
            entries.put(key(keys), VALUE);
        }
        return entries;
    }

    @ParameterizedTest
    @MethodSource("speedUps")
    void compare(String speedUp, GridDatabase database) throws Exception {
        String setting = speedUp.equals(CONTROL) ? "" : "speed-ups: {" + speedUp + ": false}\n";
        boolean migrates = speedUp.equals(Patch.PROMPT_MIGRATIONS.key());
        try (Side off = new Side(database, yaml -> setting + yaml)) {
            for (Row row : chosenRowsOf(speedUp)) {
                fill(on.emptyKv(), row.keysInMemory());
                fill(off.emptyKv(), row.keysInMemory());
                SideBySide.compare(
                        "speed-up " + speedUp + " " + row.name(),
                        () -> on.takeTurn("kv", row.workload(), migrates),
                        () -> off.takeTurn("kv", row.workload(), migrates));
            }
        }
    }

    private static void fill(IMap<String, String> map, int keys) {
        IntStream.range(0, keys)
                .mapToObj(number -> map.setAsync("key-" + number, VALUE).toCompletableFuture())
                .toList()
                .forEach(CompletableFuture::join);
        IntStream.range(0, keys).forEach(number -> CachedCopies.endIn(map, "key-" + number, Duration.ofHours(1)));
    }
}
