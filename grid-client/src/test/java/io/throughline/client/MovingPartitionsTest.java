package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class MovingPartitionsTest {

    /** Most puts fall back, so their attempts and their direct writes race across the switches. */
    private static final String HASTY = "fallback: {cache-timeout: 10ms, direct-timeout: 60s}\n";

    private final AtomicBoolean done = new AtomicBoolean();
    private final AtomicInteger rounds = new AtomicInteger();

    @Test
    void no_call_fails_while_sessions_are_ended_and_partitions_move(GridDatabase database) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (EmbeddedGrid members = EmbeddedGrid.start(database, 1);
                ResilientGrid client = ResilientGrid.open(
                        members.member(0), database.settings(database.yaml() + HASTY), new SimpleMeterRegistry())) {
            ResilientMap<String> kv = client.map("kv");
            List<Future<List<String>>> callers = Stream.generate(() -> threads.submit(() -> writeAndCheck(kv)))
                    .limit(8)
                    .toList();
            awaitRounds(callers);
            StepwiseMove.enable(database, database.config());
            database.sum("SELECT count(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity"
                    + " WHERE datname = current_database() AND application_name = 'throughline resilient client'");
            for (int number = 0; number < 3; number++) {
                StepwiseMove move = StepwiseMove.ofAll(
                                database, "shard-" + (1 + number % 2), "shard-" + (2 - number % 2))
                        .decide()
                        .publish();
                awaitRounds(callers);
                move.cleanUp();
            }
            done.set(true);

            List<String> keys = new ArrayList<>();
            for (Future<List<String>> caller : callers) {
                keys.addAll(caller.get());
            }
            assertThat(database.query("shard-2", "SELECT key FROM kv.entries WHERE value = 'third'"))
                    .containsExactlyInAnyOrderElementsOf(keys);
            assertThat(database.query("shard-1", "SELECT key FROM kv.entries")).isEmpty();
        } finally {
            done.set(true);
            threads.shutdown();
        }
    }

    private void awaitRounds(List<Future<List<String>>> callers) {
        int enough = rounds.get() + 16;
        await().until(() -> rounds.get() > enough || callers.stream().anyMatch(Future::isDone));
    }

    private List<String> writeAndCheck(ResilientMap<String> kv) {
        List<String> keys = new ArrayList<>();
        while (!done.get()) {
            String key = "key " + rounds.incrementAndGet();
            kv.put(key, "first");
            assertThat(kv.replace(key, "first", "second").applied()).isTrue();
            assertThat(kv.get(key).value()).isEqualTo("second");
            kv.put(key, "third");
            keys.add(key);
        }
        return keys;
    }
}
