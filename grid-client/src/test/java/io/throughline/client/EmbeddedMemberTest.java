package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.Throughline;
import io.throughline.member.SharedGrid;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The resilient map over a member in the application's own JVM. */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class EmbeddedMemberTest {

    @Test
    void a_member_serves_its_own_and_the_others_keys_and_falls_back_like_a_client(SharedGrid grid) throws Exception {
        Path folder = grid.configDirectory();
        Config config = Config.loadFromFile(folder.resolve("hazelcast.yaml").toFile());
        HazelcastInstance member =
                Throughline.open(folder.resolve("throughline.yaml")).join(config);
        try (ResilientGrid resilient =
                ResilientGrid.open(member, TestClient.settings(grid, ""), new SimpleMeterRegistry())) {
            ResilientMap<String> kv = resilient.map("kv");
            List<String> keys = Stream.generate(grid::freshKey).limit(50).toList();
            await().until(() -> keys.stream().allMatch(key -> kv.put(key, "v") == ServedBy.CACHE));
            keys.forEach(key -> assertThat(grid.client().getMap("kv").get(key)).isEqualTo("v"));

            grid.member(1).pause();
            Map<String, String> entries = keys.stream().collect(Collectors.toMap(key -> key, key -> "w"));
            kv.putAll(entries);
            kv.getAll(keys)
                    .forEach((key, reading) -> assertThat(reading.value()).isEqualTo("w"));
            grid.restore();
            assertThat(TestClient.rows(grid, keys)).isEqualTo(entries);
            // A remove waits for its eviction only while the breaker is closed, and for the cache-timeout at most.
            try (ResilientGrid patient = ResilientGrid.open(
                    member, TestClient.settings(grid, TestClient.PATIENT), new SimpleMeterRegistry())) {
                assertThat(patient.map("kv").remove(keys.get(0))).isEqualTo(ServedBy.SHARD);
                assertWritesAreHeard(grid, patient.map("kv"));
            }
            assertThat(grid.client().getMap("kv").get(keys.get(0))).isNull();
        } finally {
            member.shutdown();
            grid.restore();
        }
        await().untilAsserted(() ->
                assertThat(grid.client().getCluster().getMembers()).hasSize(3));
    }

    /** Some of the keys are the member's own. */
    private static void assertWritesAreHeard(SharedGrid grid, ResilientMap<String> kv) {
        List<String> heard = new CopyOnWriteArrayList<>();
        List<String> keys = Stream.generate(grid::freshKey).limit(20).toList();
        UUID listener = grid.client().getMap("kv").addEntryListener(ListenersTest.noting(heard), true);
        keys.forEach(key -> kv.putIfAbsent(key, key));
        await().untilAsserted(() -> assertThat(heard)
                .containsOnlyOnceElementsOf(
                        keys.stream().map(key -> "ADDED null " + key).toList()));
        grid.client().getMap("kv").removeEntryListener(listener);
    }
}
