package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.GetOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutIfAbsentOperation;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.LongTtl;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class EarlyLoadsTest {

    private static final String SHARD = "shard-1";

    private EmbeddedGrid grid;
    private IMap<String, String> kv;

    @BeforeAll
    void start(GridDatabase database) {
        grid = LongTtl.start(
                database,
                1,
                yaml -> yaml
                        + "  objects: {key-format: any, value-format: text}\npartitions: 7\nread: {timeout: 6s}\n");
        kv = grid.kv();
    }

    @AfterAll
    void end() {
        grid.close();
    }

    private NodeEngine engine() {
        return ((HazelcastInstanceProxy) grid.member(0)).getOriginal().node.getNodeEngine();
    }

    private long threadsAskedFor() {
        return engine().getExecutionService()
                .getExecutor(ExecutionService.MAP_STORE_OFFLOADABLE_EXECUTOR)
                .getCompletedTaskCount();
    }

    /** On a busy machine some get one, as their lane is late. */
    @Test
    void misses_take_no_thread() {
        kv.set("a", "1");
        List<Runnable> misses = List.of(
                () -> assertThat(kv.get("a")).isEqualTo("1"),
                () -> assertThat(kv.getAll(Set.of("a", "none"))).isEqualTo(Map.of("a", "1")),
                () -> assertThat(kv.put("a", "1")).isEqualTo("1"),
                () -> assertThat(kv.putIfAbsent("a", "2")).isEqualTo("1"),
                () -> assertThat(kv.executeOnKeys(Set.of("a", "none"), Map.Entry::getValue))
                        .isEqualTo(Map.of("a", "1")));
        for (Runnable miss : misses) {
            await().until(() -> {
                long before = threadsAskedFor();
                for (int time = 0; time < 10; time++) {
                    kv.evict("a");
                    miss.run();
                }
                return threadsAskedFor() - before < 5;
            });
            assertThat(Objects.requireNonNull(CachedCopies.view(kv, "a")).getTtl())
                    .isEqualTo(LongTtl.TTL.toMillis());
        }
    }

    /** A member without our IMap sends its asynchronous calls like this, if the map has a partitioning strategy. */
    @Test
    void a_call_in_another_partition_than_its_keys_finds_the_row() {
        IMap<String, String> objects = grid.member(0).getMap("objects");
        objects.set("key", "stored");
        Data key = engine().toData("key");

        for (int partition = 0; partition < 7; partition++) {
            for (MapOperation call : List.of(
                    new GetOperation("objects", key),
                    new PutIfAbsentOperation("objects", key, engine().toData("other")))) {
                objects.evictAll();
                assertThat(engine().getOperationService()
                                .<String>invokeOnPartition(MapService.SERVICE_NAME, call, partition))
                        .succeedsWithin(PATIENCE)
                        .isEqualTo("stored");
            }
        }
    }

    @Test
    void whatever_has_left_memory_the_map_answers_as_a_plain_one() {
        Random random = new Random(5);
        Map<String, String> model = new HashMap<>();
        for (int step = 0; step < 400; step++) {
            String key = "key-" + random.nextInt(60);
            String value = "value-" + step;
            switch (random.nextInt(6)) {
                case 0 -> assertThat(kv.get(key)).isEqualTo(model.get(key));
                case 1 -> assertThat(kv.put(key, value)).isEqualTo(model.put(key, value));
                case 2 -> assertThat(kv.putIfAbsent(key, value)).isEqualTo(model.putIfAbsent(key, value));
                case 3 -> assertThat(kv.remove(key)).isEqualTo(model.remove(key));
                case 4 -> kv.evictAll();
                default -> {
                    Set<String> keys = new HashSet<>();
                    random.ints(random.nextInt(400), 0, 400).forEach(number -> keys.add("key-" + number));
                    Map<String, String> expected = new HashMap<>(model);
                    expected.keySet().retainAll(keys);
                    assertThat(kv.getAll(keys)).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void a_getAll_that_was_refused_leaves_no_load_behind() throws SQLException {
        Set<String> keys =
                IntStream.range(0, 50).mapToObj(number -> "cold-" + number).collect(Collectors.toSet());
        try (Connection other = grid.database().connect(SHARD);
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("LOCK TABLE kv.entries");

            assertThatThrownBy(() -> kv.getAll(keys)).hasMessageContaining("[REFUSED SHARD_UNAVAILABLE]");

            await().during(Duration.ofSeconds(1))
                    .until(() -> grid.database()
                            .query(
                                    SHARD,
                                    "SELECT 1 FROM pg_locks WHERE NOT granted AND relation = 'kv.entries'::regclass")
                            .isEmpty());
        }
    }

    @Test
    void a_miss_that_gets_no_answer_is_refused_in_time_and_its_partition_goes_on() throws SQLException {
        String key = grid.keyOn(grid.member(0), SHARD);
        kv.set(key, "v");
        kv.evict(key);
        String ofClient = grid.keysOn(grid.member(0), SHARD, "of-client-", 2).stream()
                .filter(other -> Partitions.of(grid.member(0), other) != Partitions.of(grid.member(0), key))
                .findAny()
                .orElseThrow();
        HazelcastInstance client = grid.newClient();
        try (Connection other = grid.database().connect(SHARD);
                Statement lock = other.createStatement()) {
            IMap<String, String> remote = client.getMap("kv");
            remote.get(ofClient);
            other.setAutoCommit(false);
            lock.execute("LOCK TABLE kv.entries");

            assertThat(List.of(kv.getAsync(key), remote.getAsync(ofClient)))
                    .allSatisfy(get -> assertThat(get)
                            .failsWithin(PATIENCE)
                            .withThrowableThat()
                            .withMessageContaining("[REFUSED SHARD_UNAVAILABLE]")
                            .withMessageContaining("read.timeout"));
        } finally {
            client.shutdown();
        }
        assertThat(kv.get(key)).isEqualTo("v");
    }
}
