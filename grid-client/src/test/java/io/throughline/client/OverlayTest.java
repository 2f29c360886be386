package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.member.SharedGrid;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
class OverlayTest {

    @Test
    void a_writer_sees_its_put_in_the_cache_while_another_client_keeps_the_key_locked(SharedGrid grid) {
        IMap<String, String> holder = grid.client().getMap("kv");
        String key = grid.freshKey();
        CachedCopies.setLasting(holder, key, "old");
        holder.lock(key);
        try (TestClient client =
                TestClient.of(grid, "fallback: {overlay: 1s}\n").warmUp(grid)) {
            assertThat(client.kv().put(key, "new")).isEqualTo(ServedBy.SHARD);

            await().until(() -> {
                Reading<String> reading = client.kv().get(key);
                assertThat(reading.value()).isEqualTo("new");
                return reading.servedBy() == ServedBy.CACHE;
            });
            assertThat(holder.get(key)).isEqualTo("new");
        } finally {
            holder.unlock(key);
        }
    }

    /** A store of the same partition waits for its member's writer row, and the eviction waits behind that store. */
    @Test
    void a_key_is_read_from_its_shard_until_its_eviction_was_answered_and_for_one_time_to_live_after(SharedGrid grid)
            throws Exception {
        String key = grid.freshKey();
        try (TestClient client = TestClient.of(grid, "fallback: {cache-timeout: 30s, overlay: 1s}\n")
                        .warmUp(grid);
                Connection psql = grid.shards()
                        .connect(grid.shards().shard(grid.shardOf(key)).primary());
                Statement statement = psql.createStatement()) {
            ResilientMap<String> kv = client.kv();
            IMap<String, String> owner = client.hazelcast().getMap("kv");
            String neighbour = Partitions.neighbourOf(client.hazelcast(), key);
            CachedCopies.setLasting(owner, key, "old");
            psql.setAutoCommit(false);
            statement.execute("SELECT FROM throughline.writer FOR UPDATE");
            var unused = owner.setAsync(neighbour, "held");

            // A replace waits for its eviction, and a get of the same thread would wait for the replace.
            var replaced = CompletableFuture.supplyAsync(() -> kv.replace(key, "old", "new"));
            await().during(Duration.ofMillis(1_500))
                    .until(() -> TestClient.rows(grid, List.of(key)).containsValue("new"));
            assertThat(kv.get(key)).isEqualTo(new Reading<>("new", ServedBy.SHARD));

            long unlocked = System.nanoTime();
            psql.rollback();
            assertThat(replaced.join().applied()).isTrue();
            await().until(() -> "new".equals(owner.get(key)));
            await().until(() -> {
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
            owner.putTransient(key, "old", 1, TimeUnit.HOURS);
            client.kv().get(grid.freshKey());
            // A condition that fails puts its key into the overlay, and evicts nothing.
            assertThat(client.kv().putIfAbsent(key, "other").applied()).isFalse();

            await().until(() -> {
                Reading<String> reading = client.kv().get(key);
                assertThat(reading.value()).isEqualTo("new");
                return reading.servedBy() == ServedBy.CACHE;
            });
        }
    }
}
