package io.throughline.mapstore.feature.combining;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.IndexType;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.core.Offloadable;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.map.impl.operation.PutOperation;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.TransactionalMap;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.internal.NearCacheRules;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Combined writes meet the other formats and features of a map. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CombiningWithFeaturesTest {

    private static final String MAPS = """
              objects: {key-format: any, value-format: any}
              "app-*": {key-format: long, value-format: any, schema: app, refresh-ahead: 0.5}
              tokens: {key-format: uuid, value-format: binary}
              codes: {value-format: text, entry-ttl: row}
              "plain-*": {value-format: text, semantics: plain, schema: plain}
            write: {timeout: 60s}
            """;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Semaphore GATE = new Semaphore(0);

    /** Holds a partition's queue, so that the calls behind it form a run. */
    private record Gate<K, V>() implements EntryProcessor<K, V, Boolean>, Offloadable {
        @Override
        public Boolean process(Map.Entry<K, V> entry) {
            GATE.acquireUninterruptibly();
            return true;
        }

        @Override
        public String getExecutorName() {
            return OFFLOADABLE_EXECUTOR;
        }
    }

    private static final class ReadNeighbour implements EntryProcessor<String, String, String>, HazelcastInstanceAware {
        private final String neighbour;
        private transient @Nullable HazelcastInstance member;

        ReadNeighbour(String neighbour) {
            this.neighbour = neighbour;
        }

        @Override
        public void setHazelcastInstance(HazelcastInstance instance) {
            member = instance;
        }

        @Override
        public String process(Map.Entry<String, String> entry) {
            return Objects.requireNonNull(member).<String, String>getMap("kv").getOrDefault(neighbour, "");
        }
    }

    private GridConfig config;
    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> yaml + MAPS,
                settings -> settings.addMapConfig(new MapConfig("plain-timed").setTimeToLiveSeconds(9 * 3_600)));
        member = grid.member(0);
        config = Throughline.of(member).orElseThrow().config();
        // Reconciliation would make up for a missing invalidation after a minute.
        client = grid.newClient(settings -> settings.addNearCacheConfig(new NearCacheConfig("app-watched"))
                .addLabel(NearCacheRules.label("app-watched"))
                .setProperty("hazelcast.invalidation.reconciliation.interval.seconds", "0"));
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    Stream<Arguments> formats() {
        IntFunction<Object> compact = number ->
                GenericRecordBuilder.compact("count").setInt32("number", number).build();
        return Stream.of(
                format("documents", "key", number -> new HazelcastJsonValue("[" + number + "]")),
                format("tokens", new UUID(1, 2), number -> new byte[number]),
                format("objects", compact.apply(7), compact),
                format("app-counters", 7L, number -> (long) number));
    }

    private static Arguments format(String map, Object key, IntFunction<Object> values) {
        return Arguments.of(map, key, values);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("formats")
    void writes_combine_in_each_format(String name, Object key, IntFunction<Object> values) {
        IMap<Object, Object> map = client.getMap(name);
        awaitCombining(map, key, values.apply(0));

        List<?> answers = answers(queued(
                map,
                key,
                () -> List.of(
                        map.putAsync(key, values.apply(1)),
                        rewrite(map, key),
                        map.putAsync(key, values.apply(2)),
                        map.getAsync(key))));

        assertThat(answers.toArray())
                .isEqualTo(Stream.of(0, 1, 1, 2).map(values::apply).toArray());
        map.evict(key);
        assertThat(map.get(key)).isEqualTo(values.apply(2));
    }

    @Test
    void an_index_a_query_cache_and_a_near_cache_end_with_the_last_value() {
        IMap<Long, String> map = member.getMap("app-watched");
        IMap<Long, String> near = client.getMap("app-watched");
        map.addIndex(IndexType.HASH, "this");
        QueryCache<Long, String> cache = near.getQueryCache("all", Predicates.alwaysTrue(), true);
        awaitCombining(map, 1L, "x");
        assertThat(near.get(1L)).isEqualTo("x");

        answers(queued(
                map,
                1L,
                () -> List.of(
                        map.setAsync(1L, "a"),
                        map.submitToKey(1L, entry -> entry.setValue(null)),
                        map.submitToKey(1L, entry -> entry.setValue("b")),
                        map.setAsync(1L, "c"))));

        assertThat(map.keySet(Predicates.in("this", "x", "a", "b"))).isEmpty();
        assertThat(map.keySet(Predicates.equal("this", "c"))).containsExactly(1L);
        await().until(() -> "c".equals(cache.get(1L)) && "c".equals(near.get(1L)));
    }

    @Test
    void no_increment_is_lost_between_merges_locks_transactions_and_evictions() throws Exception {
        int rounds = 20;
        IMap<Long, Long> map = member.getMap("app-sums");
        awaitCombining(map, 1L, 0L);
        Runnable merge = () -> map.merge(1L, 1L, Long::sum);
        Runnable compute = () -> map.compute(1L, (key, sum) -> Objects.requireNonNull(sum) + 1);
        Runnable processor = () -> map.executeOnKey(1L, entry -> entry.setValue(entry.getValue() + 1));
        Runnable locked = () -> {
            map.lock(1L);
            map.set(1L, Objects.requireNonNull(map.get(1L)) + 1);
            map.unlock(1L);
            map.evict(1L);
        };
        Runnable transaction = () -> client.executeTransaction(context -> {
            TransactionalMap<Long, Long> sums = context.getMap("app-sums");
            return sums.put(1L, sums.getForUpdate(1L) + 1);
        });

        List<FutureTask<Boolean>> callers = Stream.of(
                        merge, compute, processor, processor, processor, locked, transaction)
                .map(increment -> Partitions.inBackground(() -> {
                    Stream.generate(() -> increment).limit(rounds).forEach(Runnable::run);
                    return true;
                }))
                .toList();
        for (FutureTask<Boolean> caller : callers) {
            resultOf(caller);
        }

        map.evict(1L);
        assertThat(map.get(1L)).isEqualTo((long) rounds * callers.size());
    }

    @Test
    void a_processor_that_calls_its_map_sees_the_writes_before_it() {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        String neighbour = Partitions.neighbourOf(member, key);
        awaitCombining(kv, key, "x");
        kv.set(neighbour, "old");

        List<?> answers = answers(queued(
                kv,
                key,
                () -> List.of(kv.putAsync(neighbour, "new"), kv.submitToKey(key, new ReadNeighbour(neighbour)))));

        assertThat(answers).isEqualTo(List.of("old", "new"));
    }

    @Test
    void a_lambda_that_calls_its_map_loses_no_write() {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        String neighbour = Partitions.neighbourOf(member, key);
        awaitCombining(kv, key, "x");
        EntryProcessor<String, String, String> nested = entry -> String.valueOf(kv.put(neighbour, "b"));

        List<?> answers = answers(queued(
                kv,
                key,
                () -> List.of(kv.setAsync(neighbour, "a"), kv.submitToKey(key, nested), rewrite(kv, neighbour))));

        assertThat(answers.subList(1, 3)).isEqualTo(List.of("a", "b"));
        kv.evict(neighbour);
        assertThat(kv.get(neighbour)).isEqualTo("b");
    }

    @Test
    void a_processor_that_begins_to_call_its_map_within_a_run_finds_the_calls_before_it_complete() {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        String neighbour = Partitions.neighbourOf(member, key);
        awaitCombining(kv, key, "x");

        CachedCopies.setLasting(kv, neighbour, "old");

        AtomicInteger processed = new AtomicInteger();
        EntryProcessor<String, String, String> sometimes = entry -> entry.setValue(
                entry.getValue() + (processed.incrementAndGet() == 3 ? kv.put(neighbour, "nested") : "+"));
        double before = grid.combinedWrites();

        List<?> answers = answers(queued(
                kv,
                key,
                () -> List.of(
                        kv.submitToKey(key, sometimes),
                        kv.putAsync(neighbour, "a"),
                        kv.submitToKey(key, sometimes),
                        kv.submitToKey(key, sometimes),
                        kv.getAsync(neighbour),
                        kv.submitToKey(key, sometimes))));

        assertThat(answers).isEqualTo(List.of("x", "old", "x+", "x++", "nested", "x++a"));
        assertThat(processed).hasValue(4);
        assertThat(grid.combinedWrites() - before).isEqualTo(2);

        kv.evictAll();
        assertThat(kv.getAll(Set.of(key, neighbour))).isEqualTo(Map.of(key, "x++a+", neighbour, "nested"));
    }

    @Test
    void a_processor_that_calls_its_map_never_passes_on_a_value_that_was_refused() {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        String neighbour = Partitions.neighbourOf(member, key);
        awaitCombining(kv, key, "x");
        grid.database().execute(SHARD, "ALTER TABLE kv.entries ADD CONSTRAINT good CHECK (value <> 'bad')");

        List<CompletionStage<?>> calls = queued(
                kv,
                key,
                () -> List.of(
                        kv.setAsync(key, "bad"),
                        kv.submitToKey(key, entry -> kv.put(neighbour, "saw " + entry.getValue()))));

        assertThat(calls.get(0))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("[REFUSED DATABASE_REFUSED]");
        assertThat(calls.get(1)).succeedsWithin(PATIENCE);
        grid.database().execute(SHARD, "ALTER TABLE kv.entries DROP CONSTRAINT good");
        assertThat(kv.getAll(Set.of(key, neighbour))).isEqualTo(Map.of(key, "x", neighbour, "saw x"));
    }

    @Test
    void no_get_shows_the_value_of_a_put_that_was_turned_away_while_memory_has_an_older_one() throws Exception {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        awaitCombining(kv, key, "x");
        List<CompletionStage<?>> run;
        CompletionStage<String> behind;
        try (Connection holder = grid.database().connect(SHARD);
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("SELECT FROM kv.entries WHERE key = '" + key + "' FOR UPDATE");
            run = queued(kv, key, () -> List.of(kv.setAsync(key, "a"), kv.putAsync(key, "b"), kv.getAsync(key)));
            Partitions.awaitOperations(member, key, run.size());
            behind = kv.submitToKey(key, entry -> entry.setValue(entry.getValue() + "!"));
            Partitions.onPartitionThread(member, key, store -> {
                store.getOffloadedOperations().stream()
                        .filter(PutOperation.class::isInstance)
                        .forEach(CombiningTest::exceedCallTimeout);
                return true;
            });
        }

        assertThat(answers(List.of(run.get(2), behind)))
                .as("the get, and the processor behind it")
                .isNotEqualTo(List.of("b", "a"));
    }

    @Test
    void a_run_holds_only_one_copy_of_a_large_value_for_its_processors() {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        awaitCombining(kv, key, "x");
        EntryProcessor<String, String, Integer> length =
                entry -> entry.getValue().length();

        kv.set(key, "x".repeat(300_000));
        double before = grid.combinedWrites();
        String neighbour = Partitions.neighbourOf(member, key);

        answers(queued(
                kv,
                key,
                () -> List.of(kv.setAsync(neighbour, "a"), kv.submitToKey(key, length), kv.setAsync(neighbour, "b"))));

        assertThat(grid.combinedWrites()).as("the run ends after the processor").isEqualTo(before);
    }

    @Test
    void a_get_shows_no_newer_row_than_the_processor_behind_it() throws Exception {
        IMap<String, String> kv = grid.kv();
        String key = Partitions.newKey(member);
        String neighbour = Partitions.neighbourOf(member, key);
        awaitCombining(kv, neighbour, "x");
        CachedCopies.setLasting(kv, key, "old");
        grid.database().execute(SHARD, "UPDATE kv.entries SET value = 'new' WHERE key = '" + key + "'");
        EntryProcessor<String, String, String> read = Map.Entry::getValue;
        List<CompletionStage<?>> run;
        try (Connection holder = grid.database().connect(SHARD);
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("SELECT FROM kv.entries WHERE key = '" + neighbour + "' FOR UPDATE");
            run = queued(
                    kv,
                    key,
                    () -> List.of(
                            kv.submitToKey(key, read),
                            kv.setAsync(neighbour, "a"),
                            kv.getAsync(key),
                            kv.submitToKey(key, read)));
            await().until(() -> Partitions.onPartitionThread(
                    member, key, store -> store.getOffloadedOperations().size() <= run.size()));
            Partitions.expire(member, key);
        }

        assertThat(answers(run.subList(2, 4)))
                .as("the get, and the processor behind it")
                .isNotEqualTo(List.of("new", "old"));
    }

    /** The entry has five hours left at first. In the calls, a number gives the hours to live. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            codes       | set; put 2             | 0     | 1 2
            codes       | put 2; set             | x     | 1 endless
            codes       | set 2; process         | 0     | 1 endless
            codes       | set; process 3         | 0     | 1 3
            codes       | keep; keep             | x,0   | 1 5
            codes       | process 3; keep; keep  | x,0,1 | 2 3
            codes       | set 2; remove; keep    | 0,null| 2 endless
            codes       | set 2; remove          | 0     | absent
            plain-timed | put 2; set             | x     | 1 9
            plain-timed | set 2; set 0           | ''    | 1 endless
            plain-timed | set; idle 3            | ''    | 1 3
            plain-timed | idle 3; process        | 0     | 1 9
            plain-timed | idle 3; keep           | 0     | 1 3
            plain-timed | keep; keep             | x,0   | 1 5
            plain-timed | process 2; remove; keep| x,0,null | 2 9
            plain-timed | process 2; remove      | x,0   | absent
            """)
    void the_row_and_memory_get_the_value_and_lifetime_that_the_calls_leave(
            String name, String calls, String oldValues, String entry) {
        IMap<String, String> map = member.getMap(name);
        String key = Partitions.newKey(member);
        awaitCombining(map, key, "x");
        map.set(key, "x", 5, TimeUnit.HOURS);
        List<String> each = List.of(calls.split("; ", -1));
        double before = grid.combinedWrites();

        List<?> answers = answers(queued(
                map,
                key,
                () -> IntStream.range(0, each.size())
                        .<CompletionStage<?>>mapToObj(index -> send(map, key, each.get(index), "" + index))
                        .toList()));

        assertThat(answers.stream()
                        .filter(Objects::nonNull)
                        .map(String::valueOf)
                        .collect(joining(",")))
                .isEqualTo(oldValues);
        assertThat(grid.combinedWrites() - before).isEqualTo(each.size() - 1);
        assertThat(row(name, key)).isEqualTo(entry);
        EntryView<String, String> view = map.getEntryView(key);
        assertThat(view == null ? "absent" : view.getValue() + " " + hoursUntil(view.getExpirationTime()))
                .isEqualTo(entry);
    }

    private static CompletionStage<?> send(IMap<String, String> map, String key, String call, String value) {
        String[] words = call.split(" ", -1);
        long hours = words.length == 1 ? -1 : Long.parseLong(words[1]);
        return switch (words[0]) {
            case "set" -> map.setAsync(key, value, hours, TimeUnit.HOURS);
            case "put" -> map.putAsync(key, value, hours, TimeUnit.HOURS);
            case "idle" -> map.setAsync(key, value, 0, TimeUnit.HOURS, hours, TimeUnit.HOURS);
            case "remove" -> map.submitToKey(key, entry -> entry.setValue(null));
            case "keep" ->
                map.submitToKey(
                        key,
                        entry -> String.valueOf(
                                ((ExtendedMapEntry<String, String>) entry).setValueWithoutChangingExpiryTime(value)));
            default ->
                map.submitToKey(
                        key,
                        entry -> ((ExtendedMapEntry<String, String>) entry).setValue(value, hours, TimeUnit.HOURS));
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"codes", "plain-heard"})
    void an_entry_that_a_run_finds_alive_does_not_expire_between_its_calls(String name) {
        IMap<String, String> map = member.getMap(name);
        String key = Partitions.newKey(member);
        awaitCombining(map, key, "x");
        List<String> events = eventsOf(map, key);

        List<?> answers = answers(queued(map, key, () -> {
            List<CompletionStage<?>> calls =
                    List.of(map.putAsync(key, "a", 1, TimeUnit.MILLISECONDS), map.putAsync(key, "b"));
            // Memory does not learn of this, so the row ends between the run's decision and its commit.
            endRow(name, key);
            return calls;
        }));

        assertThat(answers).isEqualTo(List.of("x", "a"));
        assertThat(row(name, key)).isEqualTo("b endless");
        await().until(() -> events.contains("UPDATED a>b"));
        assertThat(events).containsExactly("UPDATED x>a", "UPDATED a>b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            codes       | true  | EXPIRED x>null,ADDED null>a,UPDATED a>b,UPDATED b>c
            plain-heard | true  | EXPIRED x>null,ADDED null>a,UPDATED a>b,UPDATED b>c
            plain-heard | false | UPDATED x>a,UPDATED a>b,UPDATED b>c
            """)
    void listeners_hear_what_became_of_a_row_that_was_not_in_memory(String name, boolean ended, String expected) {
        IMap<String, String> map = member.getMap(name);
        String key = Partitions.newKey(member);
        awaitCombining(map, key, "x");
        Evictor.of(member).evict(name, key).join();
        List<String> events = eventsOf(map, key);
        double before = grid.combinedWrites();

        answers(queued(map, Partitions.neighbourOf(member, key), () -> {
            List<CompletionStage<?>> calls =
                    List.of(map.setAsync(key, "a"), map.setAsync(key, "b"), map.setAsync(key, "c"));
            if (ended) {
                endRow(name, key);
            }
            return calls;
        }));

        assertThat(grid.combinedWrites()).isGreaterThan(before);
        await().until(() -> events.contains("UPDATED b>c"));
        assertThat(String.join(",", events)).isEqualTo(expected);
    }

    @Test
    void a_lifetime_is_refused_among_combined_writes_where_rows_cannot_expire() {
        IMap<String, String> map = grid.kv();
        String key = Partitions.newKey(member);
        awaitCombining(map, key, "x");

        List<CompletionStage<?>> calls = queued(
                map,
                key,
                () -> List.of(send(map, key, "set", "a"), send(map, key, "set", "b"), send(map, key, "idle 3", "c")));

        assertThat(calls.get(2))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("[REFUSED EXPIRY_UNSUPPORTED]");
        assertThat(Partitions.rows(grid.database(), key)).containsExactly("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"codes", "plain-timed"})
    void resilient_puts_share_a_commit_that_has_the_last_time_to_live(String name) {
        IMap<String, String> map = client.getMap(name);
        String key = Partitions.newKey(member);
        awaitCombining(map, key, "x");
        double before = grid.combinedWrites();

        try (DirectGrid direct = DirectGrid.open(config, new SimpleMeterRegistry())) {
            answers(queued(map, key, () -> {
                List<CompletionStage<?>> calls = new ArrayList<>();
                for (int hours = 1; hours <= 3; hours++) {
                    String value = "v" + hours;
                    Attempt attempt = direct.map(name, String.class)
                            .put(key, value)
                            .attempt(TIMEOUT)
                            .attempt();
                    calls.add(client.getMap(name)
                            .setAsync(key, new AttemptEnvelope(attempt, value), hours, TimeUnit.HOURS));
                }
                // A run overwrites only the attempts that have waited for a while.
                map.isLocked(key);
                await().pollDelay(Duration.ofMillis(200)).until(() -> true);
                return calls;
            }));
        }

        assertThat(grid.combinedWrites() - before).isEqualTo(2);
        assertThat(row(name, key)).isEqualTo("v3 3");
    }

    private static String table(String map) {
        return map.replaceFirst("-.*", "") + ".entries";
    }

    private void endRow(String map, String key) {
        grid.database().execute(SHARD, "UPDATE " + table(map) + " SET expires_at = now() WHERE key = '" + key + "'");
    }

    /** Returns a row's value and the hours that it has left. */
    private String row(String map, String key) {
        String sql =
                "SELECT value || ' ' || coalesce(round(extract(epoch FROM expires_at - now()) / 3600)::text, 'endless') FROM "
                        + table(map) + " WHERE value IS NOT NULL AND key = '" + key + "'";
        return grid.database().query(SHARD, sql).stream().findAny().orElse("absent");
    }

    private static String hoursUntil(long end) {
        return end == Long.MAX_VALUE ? "endless" : "" + Math.round((end - System.currentTimeMillis()) / 3.6e6);
    }

    private static List<String> eventsOf(IMap<String, String> map, String key) {
        List<String> heard = new CopyOnWriteArrayList<>();
        map.addEntryListener(
                new EntryAdapter<String, String>() {
                    @Override
                    public void onEntryEvent(EntryEvent<String, String> event) {
                        heard.add(event.getEventType() + " " + event.getOldValue() + ">" + event.getValue());
                    }
                },
                key,
                true);
        return heard;
    }

    /** A member combines only after it has looked for the table's triggers. */
    private <K, V> void awaitCombining(IMap<K, V> map, K key, V value) {
        double before = grid.combinedWrites();
        await().until(() -> {
            answers(queued(map, key, () -> List.of(map.setAsync(key, value), rewrite(map, key), rewrite(map, key))));
            return grid.combinedWrites() > before;
        });
    }

    private static <K, V> CompletionStage<V> rewrite(IMap<K, V> map, K key) {
        return map.submitToKey(key, entry -> entry.setValue(entry.getValue()));
    }

    private static <K, V> List<CompletionStage<?>> queued(
            IMap<K, V> map, K key, Supplier<List<CompletionStage<?>>> send) {
        map.submitToKey(key, new Gate<>());
        List<CompletionStage<?>> calls = send.get();
        // This call does not wait in the queue, and arrives after the others.
        map.isLocked(key);
        GATE.release();
        return calls;
    }

    private static List<?> answers(List<CompletionStage<?>> calls) {
        return calls.stream()
                .map(call -> call.toCompletableFuture().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .map(CompletableFuture::join)
                .toList();
    }
}
