package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a running member does when partitions move between shards. */
@ExtendWith(SharedShards.class)
class FollowingRoutesTest {

    private static final String SHORT_TIMEOUTS = "read: {timeout: 4s}\nconnections: {socket-timeout: 3s}\n";

    @Test
    void no_call_fails_or_sees_an_old_value_although_only_the_members_publish_the_moves(GridDatabase database)
            throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger rounds = new AtomicInteger();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2)) {
            grid.awaitSafe();
            List<Future<Map<String, String>>> callers = IntStream.range(0, 6)
                    .mapToObj(caller -> threads.submit(() -> writeAndCheck(grid.kv(), caller, done, rounds)))
                    .toList();
            StepwiseMove.enable(database, database.config());
            for (int number = 0; number < 5; number++) {
                String receiver = "shard-" + (2 - number % 2);
                StepwiseMove move = StepwiseMove.ofAll(database, "shard-" + (1 + number % 2), receiver)
                        .decide();
                long version = number + 2L;
                int enough = rounds.get() + 30;
                await().until(() -> StepwiseMove.placementOn(database, receiver).version() == version);
                await().until(() -> rounds.get() > enough || callers.stream().anyMatch(Future::isDone));
                move.cleanUp();
            }
            done.set(true);
            List<String> expected = new ArrayList<>();
            for (Future<Map<String, String>> caller : callers) {
                caller.get().forEach((key, value) -> expected.add(key + "=" + value));
            }
            String rows = "SELECT key || '=' || value FROM kv.entries WHERE value IS NOT NULL";
            assertThat(database.query("shard-2", rows)).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(database.query("shard-1", rows)).isEmpty();
        } finally {
            done.set(true);
            threads.shutdown();
        }
    }

    private static Map<String, String> writeAndCheck(
            IMap<String, String> map, int caller, AtomicBoolean done, AtomicInteger rounds) {
        Random random = new Random(caller);
        Map<String, String> expected = new HashMap<>();
        while (!done.get()) {
            String key = caller + "-" + random.nextInt(400);
            String value = "value " + rounds.incrementAndGet();
            map.evict(key);
            assertThat(map.get(key)).isEqualTo(expected.put(key, value));
            switch (random.nextInt(4)) {
                case 0 -> map.set(key, value);
                case 1 ->
                    Stream.generate(() -> map.setAsync(key, value).toCompletableFuture())
                            .limit(5)
                            .toList()
                            .forEach(CompletableFuture::join);
                case 2 -> {
                    expected.put(key + "0", value);
                    map.putAll(Map.of(key, value, key + "0", value));
                }
                default -> {
                    expected.remove(key);
                    map.delete(key);
                }
            }
        }
        return expected;
    }

    @Test
    void a_decision_that_a_failover_could_undo_is_not_published(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid =
                EmbeddedGrid.start(database, 1, yaml -> SHORT_TIMEOUTS + "write: {on-degraded: warn}\n" + yaml)) {
            String key = storedOnFirstShard(grid);
            database.standbyNames("shard-1", "");
            try {
                StepwiseMove.ofAll(database, "shard-1", "shard-2").decide();

                awaitRefusal(grid, key, "a failover could still undo");
                assertThat(StepwiseMove.placementOn(database, "shard-2").version())
                        .isEqualTo(1);
            } finally {
                database.restoreStandbyNames("shard-1");
            }
            await().ignoreExceptions().until(() -> grid.kv().get(key), "stored"::equals);
        }
    }

    @Test
    void a_receiver_from_before_the_move_is_refused_and_not_read(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> SHORT_TIMEOUTS + yaml)) {
            String key = storedOnFirstShard(grid);

            StepwiseMove.ofAll(database, "shard-1", "shard-2")
                    .decide(() ->
                            database.execute("shard-2", "DELETE FROM kv.entries; DELETE FROM throughline.next_routes"));

            awaitRefusal(grid, key, "shard-2 has version 1 of the routes and the grid has version 2");
        }
    }

    /** MoveModelTest has the trace: a member may know the new epoch early, from an adoption that a failover has undone. */
    @Test
    void a_new_version_does_not_take_back_the_raise_of_an_epoch(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            storedOnFirstShard(grid);
            database.execute("shard-1", "UPDATE throughline.writer SET epoch = epoch + 1000");

            StepwiseMove.ofAll(database, "shard-1", "shard-2").decide();

            assertThat(database.query("shard-1", "SELECT epoch / 1000 FROM throughline.writer WHERE NOT fenced"))
                    .containsExactly("2000001");
        }
    }

    @Test
    void a_transaction_that_holds_a_partition_does_not_keep_its_shard_from_gaining_others(GridDatabase database)
            throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1);
                Connection open = database.connect("shard-2");
                Statement statement = open.createStatement()) {
            String key = storedOnFirstShard(grid);
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT throughline.hold_partition(1)");

            StepwiseMove.ofAll(database, "shard-1", "shard-2").decide();

            assertThat(grid.kv().put(key, "moved")).isEqualTo("stored");
        }
    }

    /** No get may succeed. On a busy machine, its time may end before it has met the cause. */
    private static void awaitRefusal(EmbeddedGrid grid, String key, String cause) {
        await().until(() -> String.valueOf(
                        assertThatThrownBy(() -> grid.kv().get(key)).actual())
                .contains(cause));
    }

    private static String storedOnFirstShard(EmbeddedGrid grid) throws SQLException {
        String key = grid.keyOn(grid.member(0), "shard-1");
        grid.kv().set(key, "stored");
        grid.kv().evict(key);
        StepwiseMove.enable(grid.database(), grid.database().config());
        return key;
    }
}
