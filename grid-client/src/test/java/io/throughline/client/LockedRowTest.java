package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.member.SharedGrid;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Somebody has locked a row in psql, and forgotten it. */
@ExtendWith(SharedGrid.Once.class)
class LockedRowTest {

    private static final String SHARD = "shard-1";

    /** On two busy cores. A lane whose every thread waits for the row takes three seconds. */
    private static final Duration SOON = Duration.ofSeconds(2);

    @Test
    void a_locked_row_holds_up_no_other_keys_direct_write_and_its_own_says_who_has_locked_it(SharedGrid grid)
            throws Exception {
        String key = grid.freshKeysOn(SHARD, 1).get(0);
        try (TestClient client =
                        TestClient.of(grid, "fallback: {direct-timeout: 9s}\n").warmUp(grid);
                Connection psql =
                        grid.shards().connect(grid.shards().shard(SHARD).primary());
                Statement statement = psql.createStatement()) {
            ResilientMap<String> kv = client.kv();
            kv.put(key, "before");
            psql.setAutoCommit(false);
            statement.execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");

            // Twice as many as there are connections, and one that the cache is asked for first.
            List<CompletionStage<ServedBy>> held = Stream.concat(
                            Stream.generate(() -> kv.removeAsync(key)).limit(8), Stream.of(kv.putAsync(key, "new")))
                    .toList();
            Thread.sleep(300); // they have met the lock
            for (String other : grid.freshKeysOn(SHARD, 100)) {
                long begin = System.nanoTime();
                kv.putIfAbsentAsync(other, "v").toCompletableFuture().get(30, TimeUnit.SECONDS);
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(SOON);
            }
            for (CompletionStage<ServedBy> each : held) {
                assertThatThrownBy(() -> each.toCompletableFuture().get(30, TimeUnit.SECONDS))
                        .hasMessageContaining(" ROW_LOCKED] ")
                        .hasMessageContaining("its row is locked by session ")
                        .hasMessageContaining("idle in transaction")
                        .hasMessageContaining("SELECT pg_terminate_backend(");
            }
            psql.rollback();
            assertThat(kv.remove(key)).isEqualTo(ServedBy.SHARD);
        }
    }
}
