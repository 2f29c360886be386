package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.SideBySide;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Workload;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares the resilient map's getAll with the stock client's, on the same members, which lack {@code gathered-hits}. The build does not
 * run it; docs/internals/contributing.md has the command.
 */
@ExtendWith(SharedShards.class)
class MemberReadsBenchmark {

    private static final int CALLERS = 2;
    private static final int KEYS_OF_CALL = 100;
    private static final int IN_MEMORY = 1_000;

    /** A turn reads fewer, so none of its keys is in memory. */
    private static final int ROWS = 200_000;

    private static final String VALUE = "v".repeat(200);

    private final AtomicInteger next = new AtomicInteger();

    @Test
    void compare(GridDatabase database) throws Exception {
        try (Side side = new Side(database, yaml -> "speed-ups: {gathered-hits: false}\n" + yaml);
                ResilientGrid grid = ResilientGrid.open(
                        side.client(),
                        database.settings(TestClient.PATIENT + database.yaml()),
                        new SimpleMeterRegistry())) {
            ResilientMap<String> resilient = grid.map("kv");
            String workloads = System.getProperty("workloads", "hits,misses");
            if (workloads.contains("hits")) {
                keepInMemory(side);
                SideBySide.compare(
                        "speed-up member-reads hits",
                        () -> takeTurn(side, resilient::getAll, IN_MEMORY),
                        () -> takeTurn(side, side.map("kv")::getAll, IN_MEMORY));
            }
            if (workloads.contains("misses")) {
                insertRows(database);
                SideBySide.compare(
                        "speed-up member-reads misses",
                        () -> takeColdTurn(side, resilient::getAll),
                        () -> takeColdTurn(side, side.map("kv")::getAll));
            }
        }
    }

    /** Compares single gets from memory instead, on members that have every speed-up. */
    @Test
    void gets(GridDatabase database) throws Exception {
        try (Side side = new Side(database, UnaryOperator.identity());
                ResilientGrid grid = ResilientGrid.open(
                        side.client(), database.settings(database.yaml()), new SimpleMeterRegistry())) {
            ResilientMap<String> resilient = grid.map("kv");
            keepInMemory(side);
            for (int callers : List.of(256, 16)) {
                SideBySide.compare(
                        "gets of " + callers + " callers",
                        () -> takeTurnOfGets(side, callers, resilient::getAsync),
                        () -> takeTurnOfGets(side, callers, side.map("kv")::getAsync));
            }
        }
    }

    private static SideBySide.Turn takeTurnOfGets(Side side, int callers, Function<String, CompletionStage<?>> get)
            throws InterruptedException {
        return side.takeTurn(
                "kv",
                new Workload(
                        callers,
                        1,
                        map -> get.apply("key-" + ThreadLocalRandom.current().nextInt(IN_MEMORY))),
                false);
    }

    private static void keepInMemory(Side side) {
        IntStream.range(0, IN_MEMORY)
                .parallel()
                .forEach(number -> CachedCopies.setLasting(side.map("kv"), "key-" + number, VALUE));
    }

    private static void insertRows(GridDatabase database) {
        int partitions = database.config().partitions();
        String partitionOfEach = IntStream.range(0, ROWS)
                .mapToObj(number -> "" + KeyPartition.of("key-" + number, partitions))
                .collect(Collectors.joining(","));
        for (int shard = 0; shard < 2; shard++) {
            database.execute("shard-" + (shard + 1), """
                    TRUNCATE kv.entries;
                    INSERT INTO kv.entries (key, value, partition, written_at)
                    SELECT 'key-' || number - 1, '%s', partition, now()
                    FROM unnest('{%s}'::int[]) WITH ORDINALITY AS keys (partition, number) WHERE partition %% 2 = %d
                    """.formatted(VALUE, partitionOfEach, shard));
            database.execute("shard-" + (shard + 1), "VACUUM ANALYZE kv.entries");
        }
    }

    private SideBySide.Turn takeColdTurn(Side side, Function<Set<String>, Map<String, ?>> getAll)
            throws InterruptedException {
        side.dropCopies("kv");
        SideBySide.Turn turn = takeTurn(side, getAll, ROWS);
        assertThat(next).as("keys of one turn; lower -DturnMillis").hasValueLessThanOrEqualTo(ROWS);
        return turn;
    }

    private SideBySide.Turn takeTurn(Side side, Function<Set<String>, Map<String, ?>> getAll, int keys)
            throws InterruptedException {
        next.set(0);
        Runnable call = () -> assertThat(getAll.apply(nextKeys(keys)).size()).isEqualTo(KEYS_OF_CALL);
        return side.takeTurn("kv", new Workload(CALLERS, KEYS_OF_CALL, map -> CompletableFuture.runAsync(call)), false);
    }

    private Set<String> nextKeys(int keys) {
        int first = next.getAndAdd(KEYS_OF_CALL);
        return IntStream.range(first, first + KEYS_OF_CALL)
                .mapToObj(number -> "key-" + number % keys)
                .collect(Collectors.toSet());
    }
}
