package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectMap;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.client.direct.SentAttempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.HeldKey;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An attempt that was given up, and arrives after what was acknowledged later. It is held at the member, by a lock on its
 * key, or in the middle of a batch in the database.
 */
@ExtendWith(SharedGrid.Once.class)
@Tag("slow")
class LostUpdateTest {

    private static final List<Other> OTHERS = List.of(Other.values());

    /** The three steps have six orders. Each is run with each write of the other client, on a new row and on an existing one. */
    private static final int CASES = 6 * OTHERS.size() * 2;

    private final SharedGrid grid;
    private HazelcastInstance attempting;
    private HazelcastInstance holding;
    private IMap<String, Object> attempts;
    private IMap<String, String> plain;
    private DirectGrid shards;
    private DirectMap rows;

    LostUpdateTest(SharedGrid grid) {
        this.grid = grid;
    }

    @BeforeEach
    void open() {
        attempting = grid.newClient();
        holding = grid.newClient();
        attempts = attempting.getMap("kv");
        plain = holding.getMap("kv");
        shards = DirectGrid.open(new GridConfigReader().read(TestClient.settings(grid, "")), new SimpleMeterRegistry());
        rows = shards.map("kv", String.class);
    }

    @AfterEach
    void close() {
        shards.close();
        attempting.shutdown();
        holding.shutdown();
    }

    private CompletableFuture<Void> send(String key, SentAttempt attempt, String value) {
        return attempts.setAsync(key, new AttemptEnvelope(attempt.attempt(), value))
                .toCompletableFuture();
    }

    private static Sending sending() {
        return new Sending(Duration.ofSeconds(15));
    }

    private @Nullable String row(String key) {
        List<String> values = grid.sqlOf(key).column("SELECT value FROM kv.entries WHERE key = ?", key);
        return values.isEmpty() || values.get(0).equals("null") ? null : values.get(0);
    }

    @Test
    void the_map_gives_up_an_attempt_and_what_another_client_put_since_stays() {
        try (TestClient client =
                TestClient.of(grid, "fallback: {overlay: 60s}\n").warmUp(grid)) {
            String key = grid.freshKey();
            plain.set(key, "old");
            plain.lock(key);
            assertThat(client.kv().put(key, "A")).isEqualTo(ServedBy.SHARD);
            plain.set(key, "B");
            plain.unlock(key);
            await().during(Duration.ofSeconds(1)).until(() -> "B".equals(row(key)));
            assertThat(plain.get(key)).isEqualTo("B");
            assertThat(client.kv().get(key)).isEqualTo(new Reading<>("B", ServedBy.SHARD));
        }
    }

    @Test
    void a_put_that_a_trigger_changes_on_its_way_through_a_member_is_not_acknowledged() {
        String key = grid.freshKey();
        grid.sqlOf(key).update("""
                CREATE FUNCTION kv.shout() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.value := 'QUIET'; RETURN NEW; END$$;
                CREATE TRIGGER shout BEFORE INSERT ON kv.entries FOR EACH ROW WHEN (NEW.value = 'quiet') EXECUTE FUNCTION kv.shout()""");
        try (TestClient client = TestClient.of(grid, TestClient.PATIENT)) {
            assertThatThrownBy(() -> client.kv().put(key, "quiet")).hasMessageContaining("[UNKNOWN WRITE_ALTERED]");
            assertThat(client.kv().get(key).value()).isEqualTo("QUIET");
        } finally {
            grid.sqlOf(key).update("DROP FUNCTION kv.shout() CASCADE");
        }
    }

    /** What another client does to the row. */
    private enum Other {
        PLAIN_PUT,
        PLAIN_DELETE,
        DIRECT_PUT,
        DIRECT_REMOVE
    }

    /** What happens after the attempt was sent, in any order. */
    private enum Step {
        FALL_BACK,
        OTHER,
        LET_THROUGH
    }

    @Test
    @Tag("gate")
    void in_every_order_the_last_that_was_acknowledged_stays() throws Exception {
        interleave(CASES);
    }

    @Test
    @Tag("soak")
    void the_same_holds_a_thousand_times() throws Exception {
        interleave(Integer.getInteger("throughline.interleavings", 1_000));
    }

    private void interleave(int rounds) throws Exception {
        List<Interleaving> all = new ArrayList<>();
        ExecutorService clients = Executors.newFixedThreadPool(4); // a lock belongs to a thread
        try {
            List<Future<Interleaving>> running = new ArrayList<>();
            for (int number = 0; number < rounds; number++) {
                int round = number;
                running.add(clients.submit(() -> new Interleaving(round).run()));
            }
            for (Future<Interleaving> each : running) {
                all.add(each.get());
            }
        } finally {
            clients.shutdownNow();
        }
        Map<String, String> rows =
                TestClient.rows(grid, all.stream().map(each -> each.key).toList());
        all.forEach(each -> assertThat(rows.get(each.key)).as(each.story).isEqualTo(each.expected));
        // Both ways: let through before the fallback, and after it.
        assertThat(all.stream().filter(each -> each.landed).count()).isBetween(rounds / 4L, rounds * 3L / 4);
    }

    /** One key's story. */
    private final class Interleaving {

        private final String key = grid.freshKey();
        private final String story;
        private final List<Step> steps = new ArrayList<>(List.of(Step.values()));
        private final Other other;
        private final boolean rowExists;
        private final DirectOperation operation = rows.put(key, "A");
        // Long, so that no pause of this machine makes another client's deadline a later one.
        private final SentAttempt attempt = operation.attempt(Duration.ofSeconds(10));
        private @Nullable String expected;
        private boolean landed;

        Interleaving(int round) {
            Collections.swap(steps, 0, round % 3);
            Collections.swap(steps, 1, 1 + round / 3 % 2);
            other = OTHERS.get(round / 6 % OTHERS.size());
            rowExists = round % CASES < CASES / 2;
            story = "round " + round + ", row " + (rowExists ? "exists" : "is new") + ", " + steps + " with " + other;
        }

        Interleaving run() throws Exception {
            if (rowExists) {
                plain.set(key, "old");
                expected = "old";
            }
            plain.lock(key);
            CompletableFuture<Void> sent = send(key, attempt, "A");
            boolean fellBack = false;
            for (Step step : steps) {
                switch (step) {
                    case FALL_BACK -> {
                        assertThat(operation.run(attempt, sending()).applied())
                                .as(story)
                                .isTrue();
                        plain.evict(key);
                        fellBack = true;
                        expected = landed ? expected : "A";
                    }
                    case OTHER -> expected = otherClient();
                    case LET_THROUGH -> {
                        plain.unlock(key);
                        landed = wasWritten(sent);
                        assertThat(landed).as(story).isEqualTo(!fellBack);
                        expected = landed ? "A" : expected;
                    }
                }
            }
            assertThat(plain.get(key)).as(story).isEqualTo(expected);
            return this;
        }

        private @Nullable String otherClient() {
            switch (other) {
                case PLAIN_PUT -> plain.set(key, "B");
                case PLAIN_DELETE -> plain.delete(key);
                case DIRECT_PUT -> {
                    rows.put(key, "B").run(null, sending());
                    plain.evict(key);
                }
                case DIRECT_REMOVE -> {
                    rows.remove(key).run(null, sending());
                    plain.evict(key);
                }
            }
            return other == Other.PLAIN_PUT || other == Other.DIRECT_PUT ? "B" : null;
        }
    }

    private static boolean wasWritten(CompletableFuture<Void> sent) throws Exception {
        try {
            resultOf(sent);
            return true;
        } catch (ExecutionException refused) {
            assertThat(refused).hasMessageContaining("ATTEMPT_");
            return false;
        }
    }

    /** It was read and built upon by another client meanwhile. */
    @Test
    @Tag("gate")
    void an_attempt_that_landed_and_its_fallback_take_effect_once() throws Exception {
        String key = grid.freshKey();
        DirectOperation operation = rows.put(key, "A");
        // The attempt must land, and nothing waits for its deadline.
        SentAttempt attempt = operation.attempt(Duration.ofSeconds(30));
        resultOf(send(key, attempt, "A"));
        assertThat(rows.replace(key, "A", "A and B").run(null, sending()).applied())
                .isTrue();
        assertThat(operation.run(attempt, sending()).applied()).isTrue();
        assertThat(row(key)).isEqualTo("A and B");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("gate")
    void an_attempt_held_in_the_middle_of_its_batch_in_the_database_is_refused_when_it_gets_to_its_row(
            boolean rowExists) throws Exception {
        List<String> keys = keysOfOneLane(3);
        String first = keys.get(0);
        String before = keys.get(1);
        String key = keys.get(2);
        keys.forEach(each -> plain.set(each, "old"));
        if (!rowExists) {
            plain.delete(key);
        }
        CompletableFuture<Void> sent;
        DirectOperation operation = rows.put(key, "A");
        SentAttempt attempt;
        try (HeldKey heldBefore = HeldKey.of(grid, before)) {
            CompletableFuture<Void> fillsTheLane;
            CompletableFuture<Void> waitsBefore;
            try (HeldKey heldFirst = HeldKey.of(grid, first)) {
                fillsTheLane = plain.setAsync(first, "new").toCompletableFuture();
                awaitLockWaits(key, 1);
                waitsBefore = send(before, rows.put(before, "new").attempt(Duration.ofSeconds(5)), "new");
                // After 100 ms, the hanging lane passes it to another thread. On its way there, it would miss the next
                // batch.
                awaitQueued(1, Duration.ofMillis(500));
                attempt = operation.attempt(Duration.ofMillis(250));
                sent = send(key, attempt, "A");
                awaitQueued(2, Duration.ZERO);
                assertThat(heldFirst.isHeld()).isTrue();
            }
            resultOf(fillsTheLane);
            awaitLockWaits(key, 1); // the batch with both, at the row before
            assertThat(operation.run(attempt, sending()).applied()).isTrue();
            assertThat(rows.put(key, "B").run(null, sending()).applied()).isTrue();
            assertThat(waitsBefore).isNotDone();
            assertThat(heldBefore.isHeld()).isTrue();
        }
        assertThatThrownBy(() -> resultOf(sent)).hasMessageContaining("ATTEMPT_");
        assertThat(row(key)).isEqualTo("B");
    }

    /** In the order in which a batch locks their rows. Each of another partition: of one, they would wait for each other before the lane. */
    private List<String> keysOfOneLane(int count) {
        String shard = "shard-1";
        Set<Integer> partitions = new HashSet<>();
        return grid.freshKeysOn(shard, 100).stream()
                .filter(key -> grid.ownerOf(key).equals(grid.member(1)))
                .filter(key -> partitions.add(
                        holding.getPartitionService().getPartition(key).getPartitionId()))
                .limit(count)
                .sorted()
                .toList();
    }

    private void awaitLockWaits(String key, int count) {
        await().until(() -> grid.sqlOf(key)
                        .count("SELECT count(*) FROM pg_stat_activity WHERE application_name = 'throughline member'"
                                + " AND wait_event_type = 'Lock'")
                == count);
    }

    private void awaitQueued(int count, Duration steadily) {
        await().during(steadily).until(() -> grid.metrics(1).sum("throughline_queue_waiting") >= count);
    }
}
