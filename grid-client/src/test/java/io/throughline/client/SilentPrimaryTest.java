package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.localpostgres.Node;
import io.throughline.localpostgres.Silence;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A primary loses its power, is replaced as late as Patroni would replace it, and stays silent. */
@Tag("faults")
@ExtendWith(SharedGrid.Once.class)
class SilentPrimaryTest {

    private static final int UNTIL_PROMOTION_SECONDS = 25;
    private static final Duration AFTER_PROMOTION = Duration.ofSeconds(10);

    @Test
    @Tag("gate")
    void members_and_a_resilient_client_write_soon_after_the_promotion(SharedGrid grid) throws InterruptedException {
        // A write that does not find the new primary fails by its own timeout.
        writeAfterAPromotion(grid, PATIENCE);
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_first_writes_after_the_promotion_take_less_than_ten_seconds(SharedGrid grid) throws InterruptedException {
        writeAfterAPromotion(grid, AFTER_PROMOTION);
    }

    private static void writeAfterAPromotion(SharedGrid grid, Duration within) throws InterruptedException {
        List<String> keys = grid.freshKeysOn("shard-1", 60);
        Node old = grid.shards().shard("shard-1").primary();
        IMap<String, String> plain = grid.client().getMap("kv");
        try (TestClient client = TestClient.of(grid).warmUp(grid);
                Silence silence = grid.shards().silence(old)) {
            // These calls fail, and so the pools begin to look for a primary.
            keys.subList(0, 20).forEach(key -> plain.setAsync(key, "too early"));
            client.kv().putIfAbsentAsync(keys.get(20), "too early");
            TimeUnit.SECONDS.sleep(UNTIL_PROMOTION_SECONDS);

            silence.failOver();

            // The members write the sets. The client itself sends a conditional write to the shard.
            List<String> later = keys.subList(30, 60);
            CompletableFuture<?>[] writes = Stream.concat(
                            later.stream().skip(1).map(key -> plain.setAsync(key, "written")),
                            Stream.of(client.kv().putIfAbsentAsync(later.get(0), "written")))
                    .map(write -> write.toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new);
            assertThat(CompletableFuture.allOf(writes)).succeedsWithin(within);
            assertThat(TestClient.rows(grid, later).values())
                    .hasSameSizeAs(later)
                    .containsOnly("written");
        } finally {
            grid.shards().start(old);
        }
    }
}
