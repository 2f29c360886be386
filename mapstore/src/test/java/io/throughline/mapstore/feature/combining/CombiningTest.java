package io.throughline.mapstore.feature.combining;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.Offloadable;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.Sending;
import io.throughline.client.direct.SentAttempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import io.throughline.mapstore.table.ValueWatchers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A processor that waits on another thread holds a partition's queue, so that the calls behind it form a run. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CombiningTest {

    private static final Semaphore GATE = new Semaphore(0);
    private static final AtomicInteger PROCESSED = new AtomicInteger();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private record Gate() implements EntryProcessor<String, String, String>, Offloadable {
        @Override
        public String process(Map.Entry<String, String> entry) {
            GATE.acquireUninterruptibly();
            return "";
        }

        @Override
        public String getExecutorName() {
            return OFFLOADABLE_EXECUTOR;
        }
    }

    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Set<Integer> usedPartitions = new HashSet<>();
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private DirectGrid direct;
    private HazelcastInstance owner;
    private IMap<String, String> kv;
    private String key;
    private String neighbour;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml + "write: {timeout: 60s}\n");
        client = grid.newClient();
        direct = DirectGrid.open(database.config(), new SimpleMeterRegistry());
        kv = client.getMap("kv");
        kv.get("assigns the partitions");
        grid.awaitSafe();
    }

    @AfterAll
    void stop() {
        direct.close();
        client.shutdown();
        grid.close();
    }

    @BeforeEach
    void aKeyWhoseWritesCombine() {
        // For two write timeouts after a test has interrupted a partition, its refusals are reported as unknown.
        key = Stream.generate(() -> Partitions.newKey(client))
                .limit(1_000)
                .filter(each -> usedPartitions.add(Partitions.of(client, each)))
                .findFirst()
                .orElseThrow();
        owner = grid.ownersOf(key).get(0);
        neighbour = Partitions.neighbourOf(owner, key);
        double before = grid.combinedWrites();
        await().until(() -> {
            queued(() -> List.of(set(key, "0"), append("0"), append("0")));
            answers();
            return grid.combinedWrites() > before;
        });
        CachedCopies.setLasting(kv, key, "x");
        PROCESSED.set(0);
    }

    @Test
    void each_call_keeps_its_answer_event_and_backup_and_nothing_shows_before_the_commit() throws Exception {
        // Beside a listener, a set of a key that is not in memory would have to load.
        CachedCopies.setLasting(kv, neighbour, "m");
        UUID listener = listen();
        double before = grid.combinedWrites();
        duringTheCommit(
                () -> List.of(put("a"), append("b"), kv.getAsync(key), set(neighbour, "n"), put("c"), append("d")),
                () -> {
                    assertThat(calls).noneMatch(Future::isDone);
                    assertThat(events).isEmpty();
                    grid.members()
                            .forEach(member ->
                                    assertThat(Partitions.inMemory(member, key)).isEqualTo("x"));
                    Partitions.expire(owner, key);
                });

        assertThat(answers()).containsExactly("x", "a", "ab", "null", "ab", "c");
        assertThat(grid.combinedWrites() - before).isEqualTo(4);
        assertThat(PROCESSED).hasValue(2);
        assertThat(row(key)).isEqualTo("cd");
        assertThat(row(neighbour)).isEqualTo("n");
        grid.members()
                .forEach(member -> assertThat(Partitions.inMemory(member, key)).isEqualTo("cd"));
        await().untilAsserted(() -> assertThat(events).containsExactly("x>a", "a>ab", "ab>c", "c>cd"));
        kv.removeEntryListener(listener);
    }

    @Test
    void random_calls_get_the_answers_of_a_map_that_takes_them_one_by_one() {
        Random random = new Random(55);
        Map<String, String> model = new HashMap<>(Map.of(key, "x"));
        double before = grid.combinedWrites();
        for (int round = 0; round < 10; round++) {
            List<String> expected = new ArrayList<>();
            queued(() -> Stream.<CompletionStage<?>>generate(() -> randomCall(random, model, expected))
                    .limit(60)
                    .toList());

            assertThat(answers()).isEqualTo(expected);
            assertThat(row(key)).isEqualTo(model.get(key));
            assertThat(row(neighbour)).isEqualTo(model.get(neighbour));
            Partitions.expire(owner, random.nextBoolean() ? key : neighbour);
        }
        assertThat(grid.combinedWrites() - before).isGreaterThan(100);
    }

    private CompletionStage<?> randomCall(Random random, Map<String, String> model, List<String> expected) {
        String target = random.nextBoolean() ? key : neighbour;
        String value = "v" + random.nextInt(100);
        String old = model.get(target);
        record Call(
                CompletionStage<?> sent,
                @Nullable String answer,
                @Nullable String leaves) {}
        Call call = switch (random.nextInt(16)) {
            case 0 -> new Call(kv.removeAsync(target), old, null);
            case 1 -> new Call(kv.submitToKey(target, entry -> entry.setValue(null)), old, null);
            case 2 -> new Call(set(target, "\0"), "[REFUSED VALUE_TEXT_INVALID]", old);
            case 3 ->
                new Call(kv.submitToKey(target, entry -> entry.setValue("\0")), "[REFUSED VALUE_TEXT_INVALID]", old);
            case 4 ->
                new Call(
                        kv.submitToKey(target, entry -> {
                            throw new IllegalStateException("[thrown]");
                        }),
                        "[thrown]",
                        old);
            case 5 -> new Call(kv.submitToKey(target, Map.Entry::getValue), old, old);
            case 6, 7 -> new Call(kv.getAsync(target), old, old);
            case 8, 9 -> new Call(set(target, value), null, value);
            case 10, 11, 12 -> new Call(kv.putAsync(target, value), old, value);
            default ->
                new Call(kv.submitToKey(target, entry -> entry.setValue(entry.getValue() + value)), old, old + value);
        };
        expected.add(String.valueOf(call.answer()));
        model.compute(target, (same, before) -> call.leaves());
        return call.sent();
    }

    @Test
    void a_run_begins_again_on_a_row_that_has_changed_and_still_shares_a_commit() {
        CachedCopies.setLasting(kv, neighbour, "n");
        sql("UPDATE kv.entries SET value = 'y' WHERE key = '" + key + "'");
        UUID listener = listen();
        double before = grid.combinedWrites();

        queued(() -> List.of(
                append("a"), kv.putAsync(neighbour, "m"), append("b"), kv.getAsync(key), append("c"), append("d")));

        assertThat(answers()).containsExactly("y", "n", "ya", "yab", "yab", "yabc");
        assertThat(row(key)).isEqualTo("yabcd");
        assertThat(row(neighbour)).isEqualTo("m");
        assertThat(grid.combinedWrites() - before).isEqualTo(2);
        await().untilAsserted(() -> assertThat(events).containsExactly("y>ya", "ya>yab", "yab>yabc", "yabc>yabcd"));
        kv.removeEntryListener(listener);
    }

    @Test
    void processors_that_write_nothing_answer_for_the_row() {
        sql("UPDATE kv.entries SET value = 'y' WHERE key = '" + key + "'");

        queued(() -> List.of(kv.submitToKey(key, Map.Entry::getValue), kv.submitToKey(key, Map.Entry::getValue)));

        assertThat(answers()).containsExactly("y", "y");
    }

    @Test
    void a_trigger_that_was_just_created_sees_every_value_once() {
        sql("""
        CREATE TABLE kv.seen (position serial, value text);
        CREATE FUNCTION kv.note() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
            'BEGIN INSERT INTO kv.seen (value) VALUES (NEW.value); RETURN NULL; END';
        CREATE TRIGGER note AFTER UPDATE ON kv.entries FOR EACH ROW EXECUTE FUNCTION kv.note()""");
        queued(() -> List.of(append("a"), put("b"), kv.getAsync(key), append("c"), append("d")));
        List<String> answers = answers();
        sql("DROP TRIGGER note ON kv.entries");

        assertThat(answers).containsExactly("x", "xa", "b", "b", "bc");
        assertThat(grid.database().query(SHARD, "SELECT value FROM kv.seen ORDER BY position"))
                .containsExactly("xa", "b", "bc", "bcd");
    }

    @Test
    void a_new_constraint_refuses_an_overwritten_value_and_no_processor_builds_on_it() {
        sql("ALTER TABLE kv.entries ADD CONSTRAINT good CHECK (value <> 'bad')");
        queued(() -> List.of(put("a"), put("bad"), kv.getAsync(key), append("!"), put("b"), append("c")));
        List<String> answers = answers();
        sql("ALTER TABLE kv.entries DROP CONSTRAINT good");

        assertThat(answers).containsExactly("x", "[REFUSED DATABASE_REFUSED]", "a", "a", "a!", "b");
        assertThat(row(key)).isEqualTo("bc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE RULE watching AS ON DELETE TO kv.entries DO ALSO NOTIFY watching",
                "CREATE UNIQUE INDEX ON kv.entries (value) WHERE key = 'none'",
                "ALTER TABLE kv.entries ADD CHECK (length(entries::text) > 0)",
                "ALTER TABLE kv.entries ADD size int GENERATED ALWAYS AS (length(value)) STORED",
                "ALTER TABLE kv.entries ALTER value TYPE varchar(1000)",
                "ALTER TABLE kv.entries ENABLE ROW LEVEL SECURITY"
            })
    void whatever_looks_at_each_value_is_found(String watcher) throws SQLException {
        try (Connection connection = grid.database().connect(SHARD);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            assertThat(ValueWatchers.noneOn(connection, "kv.entries")).isTrue();
            statement.execute(watcher);
            assertThat(ValueWatchers.noneOn(connection, "kv.entries")).isFalse();
            connection.rollback();
        }
    }

    @Test
    void no_write_is_repeated_when_the_partition_moves_after_the_commit() throws Exception {
        afterTheCommit(
                () -> List.of(append("a"), append("b"), set(neighbour, "n"), put("p"), append("c")),
                () -> Partitions.markMigrating(owner, key));
        Partitions.clearMigrating(owner, key);

        String unknown = "[UNKNOWN PARTITION_MOVED]";
        assertThat(answers()).containsExactly(unknown, unknown, unknown, unknown, unknown);
        assertThat(PROCESSED).hasValue(3);
        await().until(() -> "pc".equals(kv.get(key)));
        await().until(() -> "n".equals(kv.get(neighbour)));
    }

    @Test
    void a_stored_call_that_times_out_before_its_turn_is_unknown_and_its_key_is_evicted() throws Exception {
        duringTheCommit(
                () -> List.of(kv.putAsync(key, "a"), append("b")),
                () -> Partitions.onPartitionThread(owner, key, store -> {
                    store.getOffloadedOperations().forEach(CombiningTest::exceedCallTimeout);
                    return true;
                }));

        assertThat(answers()).containsExactly("x", "[UNKNOWN PARTITION_MOVED]");
        assertThat(kv.get(key)).isEqualTo("ab");
    }

    /** This stands for a long pause of the member between CallTimeouts and Hazelcast's own check. */
    static void exceedCallTimeout(Operation operation) {
        OperationAccessor.setCallTimeout(operation, -TIMEOUT.toMillis());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void calls_that_wait_for_longer_than_the_call_timeout_keep_their_order_and_share_a_commit(boolean embedded) {
        IMap<String, String> map =
                embedded ? grid.member(owner == grid.member(0) ? 1 : 0).getMap("kv") : kv;
        double before = grid.combinedWrites();
        queued(() -> {
            Partitions.awaitOperations(owner, key, 1);
            List<CompletionStage<?>> sent =
                    new ArrayList<>(List.of(map.putAsync(key, "a"), map.getAsync(key), map.putAsync(key, "b")));
            Partitions.ageQueue(owner, key, 4);
            sent.add(map.putAsync(key, "c"));
            Partitions.awaitOperations(owner, key, 5);
            return sent;
        });

        assertThat(answers()).containsExactly("x", "a", "a", "b");
        assertThat(row(key)).isEqualTo("c");
        assertThat(grid.combinedWrites() - before).isEqualTo(2);
    }

    @Test
    void a_call_that_hazelcast_would_not_send_again_still_ends_after_the_call_timeout() {
        queued(() -> {
            Partitions.awaitOperations(owner, key, 1);
            CompletionStage<?> sent = kv.putAllAsync(Map.of(key, "a"));
            Partitions.ageQueue(owner, key, 2);
            return List.of(sent.handle((answer, error) -> error));
        });

        assertThat(answers().get(0)).contains("OperationTimeoutException");
        assertThat(row(key)).isEqualTo("x");
    }

    @Test
    void a_commit_in_doubt_makes_all_of_its_writes_unknown() throws Exception {
        grid.database().standbyNames(SHARD, "ANY 1 (absent)");
        try {
            queued(() -> List.of(put("a"), append("b"), put("c"), append("d")));
            await().until(() -> {
                grid.database()
                        .sum(
                                "SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = current_database()");
                return calls.get(0).isDone();
            });
        } finally {
            grid.database().restoreStandbyNames(SHARD);
        }

        assertThat(answers()).containsOnly("[UNKNOWN NOT_REPLICATED]");
        assertThat(kv.get(key)).isEqualTo("cd");
    }

    @Test
    void the_time_to_live_counts_from_before_the_commit() throws Exception {
        AtomicLong held = new AtomicLong();
        duringTheCommit(() -> List.of(put("a"), kv.putAsync(key, "b")), () -> {
            held.set(System.currentTimeMillis());
            // Hazelcast keeps the end in whole seconds.
            await().until(() -> System.currentTimeMillis() > held.get() + 1100);
        });
        answers();

        assertThat(Objects.requireNonNull(CachedCopies.view(kv, key)).getExpirationTime())
                .isLessThanOrEqualTo(held.get() + 5_000);
    }

    @Test
    void a_hundred_attempts_share_a_commit_and_none_of_their_fallbacks_writes_again_or_ends_as_unknown() {
        UUID listener = listen();
        List<Put> puts = IntStream.range(0, 100).mapToObj(n -> attempt("v" + n)).toList();
        double before = grid.combinedWrites();
        queued(() -> onceOld(puts.stream().map(this::send).toList()));

        assertThat(answers()).containsOnly("null");
        assertThat(grid.combinedWrites() - before).isGreaterThanOrEqualTo(80);
        assertThat(row(key)).isEqualTo("v99");
        grid.members()
                .forEach(member -> assertThat(Partitions.inMemory(member, key)).isEqualTo("v99"));
        await().untilAsserted(() -> assertThat(events).hasSize(100));
        assertThat(events).startsWith("x>v0", "v0>v1").endsWith("v98>v99");
        kv.removeEntryListener(listener);

        kv.set(key, "later");
        assertThat(puts).allMatch(Put::fallBack);
        assertThat(row(key)).isEqualTo("later");
    }

    @Test
    void an_attempt_that_has_only_just_arrived_is_not_overwritten() {
        double before = grid.combinedWrites();
        sendAsIfJustArrived(List.of(attempt("a"), attempt("b"), attempt("c")));

        assertThat(answers()).containsOnly("null");
        assertThat(grid.combinedWrites()).isEqualTo(before);
    }

    /** The digits are the order in which the puts have begun. A run ends before the row would forget an id without keeping a later one. */
    @ParameterizedTest
    @CsvSource({"01234567, 7", "10325476, 7", "70123456, 6"})
    void the_attempts_of_one_process_share_a_commit_without_a_wait(String arrivals, int combined) {
        List<Put> begun = IntStream.range(0, arrivals.length())
                .mapToObj(number -> {
                    DirectOperation put = direct.map("kv", String.class).put(key, "v" + number);
                    put.takeTurn(null);
                    return new Put(put, put.attempt(TIMEOUT), "v" + number);
                })
                .toList();
        List<Put> puts =
                arrivals.chars().mapToObj(digit -> begun.get(digit - '0')).toList();
        double before = grid.combinedWrites();
        sendAsIfJustArrived(puts);

        assertThat(answers()).containsOnly("null");
        assertThat(grid.combinedWrites() - before).isEqualTo(combined);
        assertThat(puts).allMatch(Put::fallBack);
        assertThat(row(key)).isEqualTo(puts.get(puts.size() - 1).value());
    }

    @Test
    void a_late_attempt_at_the_end_of_a_run_does_not_make_a_timely_one_late() {
        Put timely = attempt("timely");
        Put late = attempt("late", Duration.ofMillis(1));
        queued(() -> onceOld(List.of(send(timely), send(late))));

        assertThat(answers()).containsExactly("null", "[REFUSED ATTEMPT_OVERTAKEN]");
        assertThat(row(key)).isEqualTo("timely");
    }

    private void sendAsIfJustArrived(List<Put> puts) {
        queued(() -> {
            List<CompletionStage<?>> sent =
                    puts.stream().<CompletionStage<?>>map(this::send).toList();
            Partitions.awaitOperations(owner, key, puts.size() + 1);
            long future = System.currentTimeMillis() + TIMEOUT.toMillis();
            Partitions.onPartitionThread(owner, key, store -> {
                store.getOffloadedOperations()
                        .forEach(operation -> OperationAccessor.setInvocationTime(operation, future));
                return true;
            });
            return sent;
        });
    }

    @Test
    void attempts_that_the_row_would_reject_show_nothing_and_the_others_of_their_run_are_written() {
        UUID listener = listen();
        Put givenUp = attempt("given up", Duration.ofSeconds(10));
        Put expired = attempt("expired", Duration.ofSeconds(-1));
        Put ahead = attempt("ahead", Duration.ofHours(1));
        assertThat(givenUp.fallBack()).isTrue();
        Put first = attempt("a");
        // The row forgets the fallback, so only its seal keeps that attempt out.
        sql("UPDATE kv.entries SET attempts = NULL WHERE key = '" + key + "'");
        queued(() -> onceOld(List.of(
                send(first),
                send(givenUp),
                kv.getAsync(key),
                send(expired),
                send(first),
                send(ahead),
                send(attempt("b")))));

        String late = "[REFUSED ATTEMPT_OVERTAKEN]";
        assertThat(answers())
                .usingElementComparator(Comparator.comparing(answer -> answer.equals("a") ? "b" : answer))
                .containsExactly(
                        "null", late, "b", late, "[UNKNOWN ATTEMPT_OVERTAKEN]", "[REFUSED CLOCK_SKEW]", "null");
        assertThat(row(key)).isEqualTo("b");
        await().untilAsserted(() -> assertThat(events).containsExactly("x>a", "a>b"));
        kv.removeEntryListener(listener);
    }

    /** The row itself remembers a short run, and only the receipts remember a long one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void a_late_attempt_does_not_count_as_taken_with_its_run(int laterAttempts) {
        Put timely = attempt("timely");
        Put late = attempt("late", Duration.ofMillis(1));
        Stream<Put> later = IntStream.range(0, laterAttempts).mapToObj(n -> attempt("later"));
        queued(() -> onceOld(
                Stream.concat(Stream.of(timely, late), later).map(this::send).toList()));
        assertThat(answers()).startsWith("null", "[REFUSED ATTEMPT_OVERTAKEN]", "null");

        assertThat(List.of(late, timely)).allMatch(Put::fallBack);
        assertThat(row(key)).isEqualTo("late");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_attempt_that_the_row_has_taken_before_is_not_shown_again_and_speaks_for_no_other(boolean comesLast) {
        Put repeated = attempt("repeated");
        send(repeated).toCompletableFuture().join();
        Put fresh = attempt("fresh");
        queued(() -> onceOld((comesLast ? Stream.of(fresh, repeated) : Stream.of(repeated, fresh))
                .map(this::send)
                .toList()));

        assertThat(answers().get(comesLast ? 1 : 0)).isEqualTo("[UNKNOWN ATTEMPT_REPEATED]");
        assertThat(answers().get(comesLast ? 0 : 1)).isEqualTo("null");
        assertThat(row(key)).isEqualTo("fresh");
    }

    @Test
    void a_plain_write_behind_an_attempt_does_not_keep_the_row_from_recording_it() {
        Put put = attempt("attempt");
        queued(() -> onceOld(List.of(send(put), set(key, "plain"), append("!"))));

        assertThat(answers()).containsExactly("null", "null", "plain");
        assertThat(put.fallBack()).isTrue();
        assertThat(row(key)).isEqualTo("plain!");
    }

    @Test
    void no_attempt_is_repeated_when_the_partition_moves_after_the_commit() throws SQLException {
        int partition = Partitions.of(owner, key);
        List<Put> puts = IntStream.range(0, 6).mapToObj(n -> attempt("v" + n)).toList();
        CompletableFuture<Void> moving = new CompletableFuture<>();
        UUID member = owner.getLocalEndpoint().getUuid();
        double before = grid.combinedWrites();
        // A locked row would refuse the attempts, so the commit waits for the member's own row instead.
        try (Connection holder = grid.database().connect(SHARD);
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("SELECT FROM throughline.writer WHERE member = '" + member + "' FOR UPDATE");
            queued(() -> onceOld(puts.stream().map(this::send).toList()));
            Partitions.awaitOperations(owner, key, puts.size());
            // The gate has left the queue. After one more look, the partition thread has handed the run to its lane.
            Partitions.awaitOperations(owner, key, puts.size());
            Partitions.engine(owner).getOperationService().execute(new PartitionTask(partition, () -> {
                moving.complete(null);
                await().until(() -> grid.combinedWrites() > before);
                Partitions.markMigrating(owner, key);
            }));
            moving.join();
        }
        Partitions.awaitOperations(owner, key, 0);
        Partitions.clearMigrating(owner, key);

        assertThat(answers()).containsOnly("[UNKNOWN PARTITION_MOVED]");
        assertThat(puts).allMatch(Put::fallBack);
        await().until(() -> "v5".equals(kv.get(key)));
    }

    /** A resilient client's put. */
    private record Put(DirectOperation operation, SentAttempt attempt, String value) {

        boolean fallBack() {
            return operation.run(attempt, new Sending(TIMEOUT)).applied();
        }
    }

    private Put attempt(String value) {
        return attempt(value, TIMEOUT);
    }

    private Put attempt(String value, Duration timeout) {
        DirectOperation put = direct.map("kv", String.class).put(key, value);
        return new Put(put, put.attempt(timeout), value);
    }

    private CompletableFuture<?> send(Put put) {
        return client.getMap("kv")
                .setAsync(key, new AttemptEnvelope(put.attempt().attempt(), put.value()))
                .toCompletableFuture();
    }

    /** Returns when the calls have waited for long enough that a run may overwrite them. */
    private List<CompletionStage<?>> onceOld(List<? extends CompletionStage<?>> sent) {
        kv.isLocked(key);
        await().pollDelay(Duration.ofMillis(400)).until(() -> true);
        return List.copyOf(sent);
    }

    private CompletionStage<?> set(String target, String value) {
        return kv.setAsync(target, value);
    }

    private CompletionStage<?> put(String value) {
        return kv.putAsync(key, value);
    }

    private CompletionStage<?> append(String suffix) {
        return kv.submitToKey(key, entry -> {
            PROCESSED.incrementAndGet();
            return entry.setValue(entry.getValue() + suffix);
        });
    }

    private UUID listen() {
        events.clear();
        return kv.addEntryListener(
                (EntryUpdatedListener<String, String>)
                        event -> events.add(event.getOldValue() + ">" + event.getValue()),
                key,
                true);
    }

    private void queued(Supplier<List<CompletionStage<?>>> send) {
        kv.submitToKey(Partitions.neighbourOf(owner, key), new Gate());
        calls.clear();
        send.get().forEach(call -> calls.add(call.toCompletableFuture()));
        // This call does not wait in the queue, and arrives after the others.
        kv.isLocked(key);
        GATE.release();
    }

    /** The key's row is locked meanwhile. */
    private void duringTheCommit(Supplier<List<CompletionStage<?>>> send, Runnable meanwhile) throws SQLException {
        try (Connection holder = grid.database().connect(SHARD);
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");
            int before = retries();
            queued(send);
            await().until(() -> retries() > before);
            meanwhile.run();
        }
    }

    private int retries() {
        return (int) grid.meters()
                .counter("throughline.batch.retries", "shard", SHARD)
                .count();
    }

    /** The action keeps the partition thread until the rows are written, so it comes before the calls' turns. */
    private void afterTheCommit(Supplier<List<CompletionStage<?>>> send, Runnable action) throws SQLException {
        double before = grid.combinedWrites();
        duringTheCommit(
                send,
                () -> Partitions.engine(owner)
                        .getOperationService()
                        .execute(new PartitionTask(Partitions.of(owner, key), () -> {
                            await().until(() -> grid.combinedWrites() > before);
                            action.run();
                        })));
        Partitions.awaitOperations(owner, key, 0);
    }

    /** An error is shown by its code. */
    private List<String> answers() {
        return calls.stream()
                .map(call -> call.handle((answer, error) -> error == null
                                ? String.valueOf(answer)
                                : error.toString().replaceAll("(?s).*?(\\[.*?]).*", "$1"))
                        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .join())
                .toList();
    }

    private @Nullable String row(String target) {
        return grid
                .database()
                .query(SHARD, "SELECT value FROM kv.entries WHERE value IS NOT NULL AND key = '" + target + "'")
                .stream()
                .findAny()
                .orElse(null);
    }

    private void sql(String statements) {
        grid.database().execute(SHARD, statements);
    }
}
