package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.member.SharedGrid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The resilient map on a client that has a Near Cache. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NearCacheTest {

    private SharedGrid grid;
    private HazelcastInstance hazelcast;
    private ResilientGrid resilient;
    private ResilientMap<String> kv;
    private IMap<String, String> plain;

    @BeforeAll
    void open(SharedGrid sharedGrid) {
        grid = sharedGrid;
        // Without invalidations from the members, a stale entry stays, and no test depends on when they arrive.
        hazelcast = HazelcastClient.newHazelcastClient(
                grid.clientConfig().addNearCacheConfig(new NearCacheConfig("kv").setInvalidateOnChange(false)));
        resilient =
                ResilientGrid.open(hazelcast, TestClient.settings(grid, TestClient.PATIENT), new SimpleMeterRegistry());
        kv = resilient.map("kv");
        plain = hazelcast.getMap("kv");
    }

    @AfterAll
    void close() {
        resilient.close();
        hazelcast.shutdown();
    }

    @Test
    void it_reads_each_of_its_own_writes_after_the_key_has_left_the_overlay() {
        Map<String, @Nullable String> expected = new HashMap<>();
        expected.put(written(null, key -> kv.putIfAbsent(key, "new")), "new");
        expected.put(written("old", key -> kv.replace(key, "old", "new")), "new");
        expected.put(written("old", kv::remove), null);
        expected.put(written("old", key -> kv.put(key, "new")), "new");
        expected.put(written(null, key -> kv.putAll(Map.of(key, "new"))), "new");
        expected.put(written(null, key -> kv.putEach(Map.of(key, "new"))), "new");

        expected.forEach((key, value) -> {
            await().until(() -> kv.get(key).servedBy() == ServedBy.CACHE);
            assertEveryReadFinds(key, value);
            assertThat(plain.get(key)).as("the same client's IMap").isEqualTo(value);
        });
    }

    @Test
    void it_reads_what_another_client_wrote_while_the_near_cache_is_stale() {
        String key = written(null, absent -> grid.client().getMap("kv").set(absent, "theirs"));

        assertThat(plain.get(key)).isNull();
        assertEveryReadFinds(key, "theirs");
    }

    /** Returns a fresh key that was written while the Near Cache held {@code before} for it. */
    private String written(@Nullable String before, Consumer<String> write) {
        String key = grid.freshKey();
        if (before != null) {
            plain.set(key, before);
        }
        assertThat(plain.get(key)).isEqualTo(before);
        write.accept(key);
        return key;
    }

    private void assertEveryReadFinds(String key, @Nullable String value) {
        assertThat(kv.get(key).value()).isEqualTo(value);
        assertThat(kv.getAsync(key).toCompletableFuture().join().value()).isEqualTo(value);
        assertThat(kv.getAll(List.of(key)).values()).extracting(Reading::value).containsExactly(value);
        assertThat(kv.getEach(List.of(key)).values())
                .extracting(outcome -> outcome.orThrow().value())
                .containsExactly(value);
    }
}
