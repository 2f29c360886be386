package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.member.SharedGrid;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Somebody has locked a row in psql, and forgotten it. */
@ExtendWith(SharedGrid.Once.class)
class LockedRowTest {

    private static final String SHARD = "shard-1";

    @Test
    void a_locked_row_holds_up_no_other_keys_direct_write_and_its_own_says_who_has_locked_it(SharedGrid grid)
            throws Exception {
        writeBesideALockedRow(grid);
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_other_direct_writes_take_less_than_two_seconds(SharedGrid grid) throws Exception {
        assertThat(Collections.max(writeBesideALockedRow(grid))).isLessThan(Duration.ofSeconds(2));
    }

    /** Returns the latencies of the other keys' writes. */
    private static List<Duration> writeBesideALockedRow(SharedGrid grid) throws Exception {
        String key = grid.freshKeysOn(SHARD, 1).get(0);
        try (TestClient client =
                        TestClient.of(grid, "fallback: {direct-timeout: 10m}\n").warmUp(grid);
                TestClient impatient =
                        TestClient.of(grid, "fallback: {direct-timeout: 9s}\n").warmUp(grid);
                Connection psql =
                        grid.shards().connect(grid.shards().shard(SHARD).primary());
                Statement statement = psql.createStatement()) {
            ResilientMap<String> kv = client.kv();
            kv.put(key, "before");
            psql.setAutoCommit(false);
            statement.execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");

            List<CompletableFuture<ServedBy>> held = writesOf(kv, key);
            List<CompletableFuture<ServedBy>> refused = writesOf(impatient.kv(), key);
            List<Duration> latencies = new ArrayList<>();
            Thread.sleep(300); // they have met the lock
            for (String other : grid.freshKeysOn(SHARD, 100)) {
                long begin = System.nanoTime();
                resultOf(kv.putIfAbsentAsync(other, "v").toCompletableFuture());
                latencies.add(Duration.ofNanos(System.nanoTime() - begin));
            }
            for (CompletableFuture<ServedBy> each : refused) {
                assertThatThrownBy(() -> resultOf(each))
                        .hasMessageContaining(" ROW_LOCKED] ")
                        .hasMessageContaining("its row is locked by session ")
                        .hasMessageContaining("idle in transaction")
                        .hasMessageContaining("SELECT pg_terminate_backend(");
            }
            assertThat(held).noneMatch(CompletableFuture::isDone);
            psql.rollback();
            for (CompletableFuture<ServedBy> each : held) {
                resultOf(each);
            }
            assertThat(kv.remove(key)).isEqualTo(ServedBy.SHARD);
            return latencies;
        }
    }

    /** Starts twice as many writes as there are connections, and one that goes to the cache first. */
    private static List<CompletableFuture<ServedBy>> writesOf(ResilientMap<String> kv, String key) {
        return Stream.concat(Stream.generate(() -> kv.removeAsync(key)).limit(8), Stream.of(kv.putAsync(key, "new")))
                .map(CompletionStage::toCompletableFuture)
                .toList();
    }
}
