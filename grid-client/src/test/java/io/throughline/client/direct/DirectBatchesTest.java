package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.migration.SchemaMigration;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Direct writes that share commits. The tests count transactions by the rows' {@code xmin}. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DirectBatchesTest {

    private static final String SHARD = Shop.SHARD;
    private static final Duration LONG = Duration.ofSeconds(50);

    private static final String MAPS = """
              codes: {value-format: text, entry-ttl: row}
              "carts-*": {value-format: text}
              plain: {value-format: text, key-format: text, semantics: plain}
              checked: {value-format: text}
              watched: {value-format: text}
            """ + Shop.map("users");

    /** With this socket timeout, a busy machine does not make a batch run into its time limit. */
    private static final String PATIENT =
            "connections: {socket-timeout: 30s}\nwrite: {timeout: 90s}\nread: {timeout: 90s}\n";

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private GridDatabase database;
    private DirectGrid client;
    private DirectMap kv;
    private int keysMade;

    @BeforeAll
    void open(GridDatabase empty) {
        database = empty;
        Shop.create(
                database,
                "CREATE TABLE users (id bigint PRIMARY KEY, name text CHECK (name <> 'bad'), age integer DEFAULT 1)");
        GridConfig config = database.config(database.yaml() + MAPS + PATIENT);
        SchemaMigration.migrate(config);
        client = DirectGrid.open(config, meters);
        kv = client.map("kv", String.class);
    }

    @AfterAll
    void close() {
        client.close();
    }

    private List<String> keys(int count) {
        return Stream.generate(() -> "key-" + keysMade++)
                .filter(key -> kv.remove(key).shard().equals(SHARD))
                .limit(count)
                .toList();
    }

    private static CompletableFuture<DirectOutcome> start(DirectOperation operation) {
        return operation.start(null, new Sending(LONG));
    }

    /** Starts writes while the lane's thread answers another one of the same queue, so that all of them wait for the same batch. */
    private static <T> T together(Supplier<DirectOperation> other, Supplier<T> writes) {
        Thread caller = Thread.currentThread();
        while (true) {
            T started = start(other.get())
                    .thenApply(done -> Thread.currentThread().equals(caller) ? null : writes.get())
                    .join();
            if (started != null) {
                return started;
            }
        }
    }

    private List<CompletableFuture<DirectOutcome>> putTogether(DirectMap map, List<DirectOperation> puts) {
        return together(
                () -> map.put(keys(1).get(0), "other"),
                () -> puts.stream().map(DirectBatchesTest::start).toList());
    }

    private static void assertApplied(List<CompletableFuture<DirectOutcome>> writes) {
        assertThat(writes)
                .allSatisfy(write -> assertThat(write.join().applied()).isTrue());
    }

    /** Returns the number of rows that meet a condition, and of the transactions that have written them. */
    private String rowsAndCommits(String table, String condition) {
        return database.query(
                        SHARD,
                        "SELECT count(*) || ' in ' || count(DISTINCT xmin::text) FROM " + table + " WHERE " + condition)
                .get(0);
    }

    private static String among(List<String> keys) {
        return "key IN ('" + String.join("', '", keys) + "')";
    }

    private String valueOf(String key) {
        return database.query(SHARD, "SELECT value FROM kv.entries WHERE key = '" + key + "'")
                .get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "codes", "carts-7", "plain"})
    void waiting_puts_share_a_commit_and_so_do_removes(String name) {
        DirectMap map = client.map(name, String.class);
        String table = client.config().map(name).orElseThrow().table();
        List<String> keys = keys(200);

        assertApplied(putTogether(
                map, keys.stream().map(key -> map.put(key, "of " + key)).toList()));
        assertThat(rowsAndCommits(table, "value = 'of ' || key AND " + among(keys)))
                .isEqualTo("200 in 1");

        assertApplied(together(
                () -> map.remove(keys(1).get(0)),
                () -> keys.stream().map(key -> start(map.remove(key))).toList()));
        assertThat(rowsAndCommits(table, "value IS NULL AND " + among(keys))).isEqualTo("200 in 1");
        assertThat(meters.get("throughline.client.direct.batch.rows")
                        .tag("shard", SHARD)
                        .summary()
                        .max())
                .isGreaterThanOrEqualTo(200);
    }

    @Test
    void each_row_keeps_its_own_time_to_live() {
        DirectMap codes = client.map("codes", String.class);
        List<String> keys = keys(2);

        assertApplied(putTogether(
                codes, List.of(codes.put(keys.get(0), "v", Duration.ofHours(1)), codes.put(keys.get(1), "v"))));

        assertThat(database.query(
                        SHARD, "SELECT key FROM codes.entries WHERE expires_at > now() + interval '59 minutes'"))
                .containsExactly(keys.get(0));
    }

    @Test
    void the_rows_of_a_users_table_share_a_commit_whatever_columns_they_write() {
        DirectMap users = client.map("users", Long.class);
        List<Long> ids = IntStream.rangeClosed(1, 100).mapToObj(id -> (long) id).toList();

        assertApplied(together(
                () -> users.put(0L, new HazelcastJsonValue("{}")),
                () -> ids.stream()
                        .map(id -> start(users.put(
                                id,
                                new HazelcastJsonValue(
                                        id % 2 == 0 ? "{\"age\":" + id + "}" : "{\"name\":\"" + id + "\"}"))))
                        .toList()));
        assertThat(rowsAndCommits("shop.users", "id > 0 AND (id = age OR id::text = name)"))
                .isEqualTo("100 in 1");

        assertApplied(together(
                () -> users.put(0L, new HazelcastJsonValue("{}")),
                () -> Stream.of("{\"name\":\"both\"}", "{\"age\":77}")
                        .map(part -> start(users.put(1L, new HazelcastJsonValue(part))))
                        .toList()));
        assertThat(rowsAndCommits("shop.users", "name = 'both' AND age = 77"))
                .as("no partial put is skipped")
                .isEqualTo("1 in 1");

        assertApplied(together(
                () -> users.remove(0L),
                () -> ids.stream().map(id -> start(users.remove(id))).toList()));
        assertThat(rowsAndCommits("shop.users", "true")).isEqualTo("0 in 0");
        assertThat(rowsAndCommits("throughline.row_guard", "key <> '0'")).isEqualTo("100 in 1");
    }

    @Test
    void each_row_of_a_batch_has_its_own_verdict() {
        List<String> keys = keys(4);
        List<DirectOperation> puts =
                keys.stream().map(key -> kv.put(key, "mine")).toList();
        List<SentAttempt> attempts = puts.stream().map(put -> put.attempt(LONG)).toList();
        long sent = attempts.get(2).sentAt();
        keys.forEach(key -> start(kv.put(key, "theirs")).join());
        change(keys.get(0), "attempts = ARRAY[" + attempts.get(0).attempt().id() + ", " + sent + "]");
        change(keys.get(1), "not_before = " + (attempts.get(1).attempt().deadline() + 1000));
        change(keys.get(2), "attempts = ARRAY[1, %1$s, 3, %1$s, 5, %1$s, 7, %1$s]".formatted(sent));

        var writes = together(
                () -> kv.put(keys(1).get(0), "other"),
                () -> IntStream.range(0, 4)
                        .mapToObj(row -> puts.get(row).start(attempts.get(row), new Sending(LONG)))
                        .toList());

        assertApplied(List.of(writes.get(0), writes.get(1), writes.get(3)));
        assertThatThrownBy(writes.get(2)::join).hasMessageContaining("[UNKNOWN ATTEMPT_REPEATED]");
        assertThat(keys).map(this::valueOf).containsExactly("theirs", "mine", "theirs", "mine");
        assertThat(rowsAndCommits(
                        "kv.entries",
                        among(keys) + " AND not_before >= "
                                + attempts.get(0).attempt().deadline()))
                .as("all are sealed")
                .startsWith("4 in");
    }

    private void change(String key, String assignment) {
        database.execute(SHARD, "UPDATE kv.entries SET " + assignment + " WHERE key = '" + key + "'");
    }

    @Test
    void the_writes_of_one_key_take_one_row_version_which_keeps_all_their_attempts_out() {
        String key = keys(1).get(0);
        DirectOperation first = kv.put(key, "first");
        SentAttempt attempt = first.attempt(LONG);

        assertApplied(together(() -> kv.put(keys(1).get(0), "other"), () -> {
            List<CompletableFuture<DirectOutcome>> writes =
                    new ArrayList<>(List.of(first.start(attempt, new Sending(LONG))));
            IntStream.rangeClosed(1, 500).forEach(value -> writes.add(start(kv.put(key, "value " + value))));
            return writes;
        }));

        assertThat(valueOf(key)).isEqualTo("value 500");
        assertThat(rowsAndCommits(
                        "kv.entries",
                        among(List.of(key)) + " AND cardinality(attempts) = 2 AND not_before > "
                                + attempt.attempt().deadline()))
                .isEqualTo("1 in 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"codes", "plain"})
    void the_one_row_version_of_a_key_has_the_last_time_to_live(String name) {
        DirectMap map = client.map(name, String.class);
        String key = keys(1).get(0);

        assertApplied(putTogether(
                map, List.of(map.put(key, "a", Duration.ofDays(1)), map.put(key, "b", Duration.ofHours(1)))));

        assertThat(
                        rowsAndCommits(
                                name + ".entries",
                                among(List.of(key))
                                        + " AND value = 'b' AND cardinality(attempts) = 2 AND expires_at < now() + interval '2 hours'"))
                .isEqualTo("1 in 1");
    }

    @Test
    void a_trigger_sees_every_value_of_a_key_in_order() {
        DirectMap watched = client.map("watched", String.class);
        String key = keys(1).get(0);
        database.execute(SHARD, """
                CREATE TABLE public.seen (number serial, value text);
                CREATE FUNCTION public.see() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS
                    'BEGIN INSERT INTO public.seen (value) VALUES (NEW.value); RETURN NULL; END';
                CREATE TRIGGER see AFTER INSERT OR UPDATE ON watched.entries FOR EACH ROW WHEN (NEW.value <> 'other') EXECUTE FUNCTION public.see()""");
        List<String> values = List.of("1", "2", "3", "4", "5");

        assertApplied(putTogether(
                watched, values.stream().map(value -> watched.put(key, value)).toList()));

        assertThat(database.query(SHARD, "SELECT value FROM public.seen ORDER BY number"))
                .isEqualTo(values);
    }

    @Test
    void a_row_that_postgresql_refuses_harms_only_itself_and_is_refused_although_it_had_an_attempt() {
        DirectMap checked = client.map("checked", String.class);
        database.execute(SHARD, "ALTER TABLE checked.entries ADD CONSTRAINT nothing_bad CHECK (value <> 'bad')");
        List<String> keys = keys(100);
        DirectOperation bad = checked.put(keys.get(0), "bad");
        SentAttempt attempt = bad.attempt(LONG);

        var writes = together(
                () -> checked.put(keys(1).get(0), "other"),
                () -> Stream.concat(
                                Stream.of(bad.start(attempt, new Sending(LONG))),
                                keys.stream().skip(1).map(key -> start(checked.put(key, "good"))))
                        .toList());

        assertApplied(writes.subList(1, 100));
        assertThatThrownBy(writes.get(0)::join)
                .hasCauseInstanceOf(RefusedException.class)
                .hasMessageContainingAll("nothing_bad", keys.get(0));
        assertThat(rowsAndCommits("checked.entries", "value = 'good'")).startsWith("99 in");
        assertThat(rowsAndCommits(
                        "checked.entries",
                        "value IS NULL AND not_before >= " + attempt.attempt().deadline()))
                .isEqualTo("1 in 1");
    }

    @Test
    void a_locked_row_holds_up_only_its_own_writes_and_they_do_not_fill_the_queue() throws Exception {
        List<String> keys = keys(100);
        String locked = keys.get(0);
        try (DirectGrid small = DirectGrid.open(
                        database.config(database.yaml() + PATIENT + "fallback: {queue-limit: 100}\n"),
                        new SimpleMeterRegistry());
                Connection psql = database.connect(SHARD);
                Statement statement = psql.createStatement()) {
            DirectMap map = small.map("kv", String.class);
            start(map.put(locked, "before")).join();
            psql.setAutoCommit(false);
            statement.execute("SELECT FROM kv.entries WHERE key = '" + locked + "' FOR UPDATE");

            var writes = putTogether(
                    map, keys.stream().map(key -> map.put(key, "new")).toList());
            assertApplied(writes.subList(1, 100));
            List<CompletableFuture<DirectOutcome>> held = new ArrayList<>(writes.subList(0, 1));
            for (int round = 0; round < 2; round++) {
                IntStream.range(0, 45).forEach(write -> held.add(start(map.put(locked, "new"))));
                assertApplied(putTogether(
                        map,
                        keys.subList(1, 50).stream()
                                .map(key -> map.put(key, "newer"))
                                .toList()));
            }
            assertThat(held).noneMatch(CompletableFuture::isDone);

            psql.rollback();
            assertApplied(held);
            assertThat(valueOf(locked)).isEqualTo("new");
        }
    }

    @Test
    void a_batch_whose_answer_is_lost_is_sent_again_and_its_late_copy_overwrites_nothing() throws Exception {
        Node primary = database.shards().shard(SHARD).primary();
        try (FaultProxy proxy = FaultProxy.to(() -> new InetSocketAddress(primary.host(), primary.port()))) {
            Map<String, List<String>> hosts = new TreeMap<>(database.hosts());
            hosts.put(SHARD, List.of(proxy.address()));
            GridConfig config = database.config(database.yaml(hosts) + database.maps()
                    + "connections: {socket-timeout: 1s, connect-timeout: 1s}\nfallback: {connections: 1}\n");
            try (DirectGrid far = DirectGrid.open(config, new SimpleMeterRegistry())) {
                DirectMap map = far.map("kv", String.class);
                List<String> keys = keys(20);
                List<FaultProxy.Held> held = new ArrayList<>();

                assertApplied(together(() -> map.put(keys(1).get(0), "other"), () -> {
                    held.add(proxy.holdToServer());
                    return keys.stream().map(key -> start(map.put(key, "mine"))).toList();
                }));
                assertThat(held.get(0).hasBytes()).isTrue();
                assertThat(keys).map(this::valueOf).containsOnly("mine");
                database.execute(
                        SHARD,
                        "UPDATE kv.entries SET value = 'later', attempts = '{1,1,2,1,3,1,4,1}' WHERE " + among(keys));
                held.get(0).deliver();

                await().until(held.get(0)::answered);
                assertThat(keys).map(this::valueOf).containsOnly("later");
            }
        }
    }

    @Test
    void a_read_passes_writes_that_wait_for_the_standbys_and_the_excess_is_refused_at_once() {
        List<String> keys = keys(30);
        List<Node> standbys = database.shards().shard(SHARD).standbys();
        try (DirectGrid small = DirectGrid.open(
                database.config(database.yaml() + PATIENT + "fallback: {queue-limit: 10, connections: 2}\n"),
                new SimpleMeterRegistry())) {
            DirectMap map = small.map("kv", String.class);
            start(map.put(keys.get(0), "stored")).join();
            List<CompletableFuture<DirectOutcome>> writes = new ArrayList<>();
            standbys.forEach(database.shards()::pause);
            try {
                keys.subList(1, 13).forEach(key -> writes.add(start(map.putIfAbsent(key, "v"))));
                assertThat(start(map.put(keys.get(13), "v")))
                        .isCompletedExceptionally()
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .withMessageContainingAll("[REFUSED OVERLOADED]", "fallback.queue-limit");
                DirectOperation attempted = map.put(keys.get(14), "v");
                writes.add(attempted.start(attempted.attempt(LONG), new Sending(LONG)));

                QueuedTurns turns = new QueuedTurns();
                var read =
                        Objects.requireNonNull(map.read(keys.get(0)).start(new Sending(Duration.ofSeconds(10)), turns));
                turns.run();

                assertThat(read.join().value()).isEqualTo("stored");
                assertThat(writes).noneMatch(CompletableFuture::isDone);
            } finally {
                standbys.forEach(database.shards()::resume);
            }
            assertApplied(writes);
        }
    }
}
