package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.IMap;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
class OverlayTest {

    /** A lock holds up the attempt and then the eviction, as an owner does that hangs in the middle of a store. */
    @Test
    void a_key_is_read_from_its_shard_until_its_eviction_was_answered_and_for_one_time_to_live_after(SharedGrid grid) {
        try (TestClient client =
                TestClient.of(grid, "fallback: {overlay: 1s}\n").warmUp(grid)) {
            ResilientMap<String> kv = client.kv();
            IMap<String, String> owner = grid.client().getMap("kv");
            String key = grid.freshKey();
            owner.lock(key);
            assertThat(kv.put(key, "new")).isEqualTo(ServedBy.SHARD);
            long written = System.nanoTime();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> System.nanoTime() - written
                            > Duration.ofMillis(1_500).toNanos());
            // What such an owner does when it wakes, before it gets to the eviction.
            owner.putTransient(key, "old", 1, TimeUnit.MINUTES);
            assertThat(owner.get(key)).isEqualTo("old");
            assertThat(kv.get(key)).isEqualTo(new Reading<>("new", ServedBy.SHARD));

            long unlocked = System.nanoTime();
            owner.unlock(key);
            await().atMost(Duration.ofMinutes(1)).until(() -> "new".equals(owner.get(key)));
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                Reading<String> reading = kv.get(key);
                assertThat(reading.value()).isEqualTo("new");
                return reading.servedBy() == ServedBy.CACHE;
            });
            assertThat(Duration.ofNanos(System.nanoTime() - unlocked))
                    .as("the time until the cache served the key again")
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void a_read_does_not_go_back_when_its_key_leaves_the_overlay(SharedGrid grid) {
        try (TestClient client = TestClient.of(grid, "fallback: {cache-timeout: 30s, overlay: 3s}\n")) {
            IMap<String, String> owner = grid.client().getMap("kv");
            String key = grid.freshKey();
            owner.set(key, "new");
            owner.putTransient(key, "old", 1, TimeUnit.MINUTES);
            client.kv().get(grid.freshKey());
            // A condition that fails puts its key into the overlay, and evicts nothing.
            assertThat(client.kv().putIfAbsent(key, "other").applied()).isFalse();

            await().atMost(Duration.ofMinutes(1)).until(() -> {
                Reading<String> reading = client.kv().get(key);
                assertThat(reading.value()).isEqualTo("new");
                return reading.servedBy() == ServedBy.CACHE;
            });
        }
    }
}
