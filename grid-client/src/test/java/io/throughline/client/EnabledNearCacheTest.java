package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nearcache.NearCacheStats;
import com.hazelcast.topic.ITopic;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.NearCaches;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The resilient map on a client for which {@link NearCaches#enable} was called. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EnabledNearCacheTest {

    private SharedGrid grid;
    private HazelcastInstance hazelcast;
    private ResilientGrid resilient;
    private ResilientMap<String> kv;

    @BeforeAll
    void open(SharedGrid sharedGrid) {
        grid = sharedGrid;
        ClientConfig config = grid.clientConfig().setProperty("hazelcast.client.event.thread.count", "1");
        NearCaches.enable(config, "k*");
        NearCaches.enable(config, "blobs").setTimeToLiveSeconds(0);
        hazelcast = HazelcastClient.newHazelcastClient(config);
        resilient = open("fallback: {cache-timeout: 5s, overlay: 60s}\n");
        kv = resilient.map("kv");
    }

    private ResilientGrid open(String settings) {
        return ResilientGrid.open(hazelcast, TestClient.settings(grid, settings), new SimpleMeterRegistry());
    }

    @AfterAll
    void close() {
        resilient.close();
        hazelcast.shutdown();
    }

    private NearCacheStats statistics() {
        return hazelcast.getMap("kv").getLocalMapStats().getNearCacheStats();
    }

    private String nearCached(@Nullable String value) {
        String key = grid.freshKey();
        if (value != null) {
            kv.put(key, value);
        }
        long hits = statistics().getHits();
        await().until(() ->
                kv.get(key).servedBy() == ServedBy.CACHE && statistics().getHits() > hits);
        assertThat(kv.get(key).value()).isEqualTo(value);
        return key;
    }

    @Test
    void many_keys_are_read_from_copies_and_from_owners_in_their_order() {
        String uncopied = grid.freshKey();
        kv.put(uncopied, "far");

        await().untilAsserted(() -> {
            List<String> keys = List.of(nearCached("near"), uncopied, nearCached(null));
            long hits = statistics().getHits();

            assertThat(kv.getAll(keys).values()).extracting(Reading::value).containsExactly("near", "far", null);
            assertThat(statistics().getHits()).isGreaterThanOrEqualTo(hits + 2);
        });
    }

    @Test
    void its_own_direct_writes_are_read_at_once() {
        String created = nearCached(null);
        String removed = nearCached("old");

        kv.putIfAbsent(created, "new");
        long hits = statistics().getHits();
        await().until(() ->
                hazelcast.getMap("kv").get(created) != null && statistics().getHits() > hits);
        assertThat(kv.get(created))
                .as("the overlay comes before a copy that the IMap has made")
                .isEqualTo(new Reading<>("new", ServedBy.SHARD));
        kv.remove(removed);
        assertThat(kv.get(removed).value()).isNull();
    }

    @Test
    void no_copy_answers_until_those_made_during_the_overlay_have_expired() {
        try (ResilientGrid brief = open("fallback: {cache-timeout: 5s, overlay: 5s}\n")) {
            ResilientMap<String> map = brief.map("kv");
            String key = grid.freshKey();
            long begun = System.nanoTime();
            map.putIfAbsent(key, "new");

            await().until(() -> {
                assertThat(hazelcast.getMap("kv").get(key)).isEqualTo("new");
                long hits = statistics().getHits();
                return map.get(key).servedBy() == ServedBy.CACHE && statistics().getHits() > hits;
            });

            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .as("the overlay and the Near Cache's time to live")
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
        }
    }

    @Test
    void its_own_put_is_read_at_once_when_a_get_has_passed_it_and_invalidations_are_late() {
        String key = nearCached("old");
        IMap<String, String> other = grid.client().getMap("kv");
        CompletableFuture<Void> eventThreadWaits = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        ITopic<String> topic = hazelcast.getTopic("blocking");
        topic.addMessageListener(message -> {
            eventThreadWaits.complete(null);
            released.join();
        });
        topic.publish("wait");
        eventThreadWaits.join();
        try {
            other.lock(key);
            CompletableFuture<ServedBy> put = kv.putAsync(key, "new").toCompletableFuture();
            CompletableFuture.runAsync(() -> kv.get(key)).join(); // This thread's get would wait for its put.
            other.unlock(key);
            put.join();

            assertThat(kv.get(key).value()).isEqualTo("new");
        } finally {
            released.complete(null);
        }
    }

    @Test
    void a_change_without_an_invalidation_is_seen_when_the_copy_expires() {
        String key = nearCached(null);
        IMap<String, String> other = grid.client().getMap("kv");
        long expirations = statistics().getExpirations();
        int partition = hazelcast.getPartitionService().getPartition(key).getPartitionId();

        grid.sql(grid.shardOf(key))
                .update("INSERT INTO kv.entries (key, partition, value, written_at) VALUES ('%s', %d, 'new', now())"
                        .formatted(key, partition));

        await().until(() -> "new".equals(kv.get(key).value()));
        assertThat(statistics().getExpirations()).isGreaterThan(expirations);
        other.set(key, "newer");
        await().until(() -> "newer".equals(kv.get(key).value()));
    }

    @Test
    void settings_that_break_a_promise_are_refused() {
        assertThatThrownBy(() -> resilient.map("blobs"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContaining("Near Cache of blobs: time-to-live-seconds is 0 and should be 1 to 5");
        try (ResilientGrid brief = open("fallback: {overlay: 2s}\n")) {
            assertThatThrownBy(() -> brief.map("kv")).hasMessageContaining("at most fallback.overlay, which is 2 s");
        }
    }
}
