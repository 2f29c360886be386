package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.throughline.localpostgres.Node;
import io.throughline.member.SharedGrid;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Without a partition for each shard (a hash of our own), or with Hazelcast's 16 store threads, the healthy shard's puts
 * wait for seconds behind the sick one's.
 */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class OneShardDownTest {

    private static final int STUCK = 100;

    private final SharedGrid grid;

    OneShardDownTest(SharedGrid grid) {
        this.grid = grid;
    }

    @AfterEach
    void restore() {
        grid.restore();
    }

    @Test
    @Tag("gate")
    void a_stopped_shard_delays_its_own_partitions_only() throws Exception {
        medianBesideAStoppedShard(grid.freshKeysOn("shard-1", 30));
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_other_shard_stays_about_as_fast_as_before() throws Exception {
        IMap<String, String> kv = grid.client().getMap("kv");
        List<String> healthy = grid.freshKeysOn("shard-1", 200);
        median(kv, healthy);
        long before = median(kv, healthy);
        assertThat(medianBesideAStoppedShard(healthy))
                .as("microseconds; they were %d before", before)
                .isLessThan(20 * before + 50_000);
    }

    private long medianBesideAStoppedShard(List<String> healthy) throws Exception {
        IMap<String, String> kv = grid.client().getMap("kv");
        List<String> sick = grid.freshKeysOn("shard-2", STUCK);
        healthy.forEach(key -> kv.set(key, "before"));
        grid.shards().shard("shard-2").nodes().forEach(grid.shards()::pause);
        List<CompletableFuture<Void>> waiting = new ArrayList<>();
        sick.forEach(key -> waiting.add(kv.setAsync(key, "waited").toCompletableFuture()));
        long during = median(kv, healthy);
        assertThat(waiting).as("the stopped shard's own puts wait").noneMatch(CompletableFuture::isDone);

        for (Node node : grid.shards().shard("shard-2").nodes()) {
            grid.shards().resume(node);
        }
        for (CompletableFuture<Void> put : waiting) {
            resultOf(put);
        }
        for (String key : sick) {
            assertThat(grid.sqlOf(key).one("SELECT value FROM kv.entries WHERE key = ?", key))
                    .isEqualTo("waited");
        }
        return during;
    }

    /** In microseconds, of a put and its get. */
    private static long median(IMap<String, String> kv, List<String> keys) {
        List<Long> micros = new ArrayList<>();
        for (String key : keys) {
            long begin = System.nanoTime();
            kv.set(key, "v");
            assertThat(kv.get(key)).isEqualTo("v");
            micros.add(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begin));
        }
        micros.sort(null);
        return micros.get(micros.size() / 2);
    }
}
