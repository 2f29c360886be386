package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.client.direct.Sending;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A row that fails, waits or is slow harms no other. The column {@code deed} tells the triggers and the view what to do. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HarmfulRowsTest {

    /** One of each class in PostgreSQL's appendix A but "success", and each state that the driver, the pool or PL/pgSQL treats specially. */
    private static final List<String> STATES = List.of("""
            01002 02000 03000 08006 09000 0A000 0B000 0F000 0L000 0P000 0Z000 10608 20000 21000 22000 23505 24000 25006 25P02 26000 27000
            28000 2B000 2D000 2F000 34000 38000 39000 3B000 3D000 3F000 40001 40003 40P01 42P05 44000 53100 54000 55000 55006 57014 57P01
            58030 72000 99999 F0000 HV000 P0001 P0004 XX000""".split("\\s+"));

    private static final String TABLES = """
            CREATE SEQUENCE naps;
            CREATE FUNCTION act(deed text) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
                CASE coalesce(deed, 'fine')
                    WHEN 'fine' THEN NULL;
                    WHEN 'nap' THEN PERFORM nextval('shop.naps'), pg_sleep(0.4);
                    WHEN 'sleep' THEN PERFORM pg_sleep(600);
                    WHEN 'quit' THEN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(600);
                    ELSE RAISE 'as told' USING ERRCODE = deed;
                END CASE;
                RETURN deed;
            END $$;
            CREATE FUNCTION obey() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                PERFORM shop.act(to_jsonb(NEW) ->> TG_ARGV[0]);
                RETURN NEW;
            END $$;
            CREATE TABLE teams (id int PRIMARY KEY);
            INSERT INTO teams VALUES (1);
            CREATE TABLE items (id text PRIMARY KEY, deed text, deferred text, shown text, team int REFERENCES teams);
            CREATE TRIGGER obey BEFORE INSERT OR UPDATE ON items FOR EACH ROW EXECUTE FUNCTION obey('deed');
            CREATE CONSTRAINT TRIGGER late AFTER INSERT ON items INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION obey('deferred');
            CREATE VIEW shown AS SELECT id, act(shown) FROM items""";

    private static final String SETTINGS =
            Shop.map("items") + Shop.map("shown", "key-column: id") + "write: {timeout: 3m}\nread: {timeout: 1m}\n";

    private final AtomicInteger nextKey = new AtomicInteger();
    private Shop shop;
    private EmbeddedGrid grid;
    private DirectGrid shards;
    private IMap<String, HazelcastJsonValue> items;

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, TABLES);
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + SETTINGS);
        shop.execute("CREATE TRIGGER obey AFTER INSERT ON kv.entries FOR EACH ROW EXECUTE FUNCTION shop.obey('value')");
        shards = DirectGrid.open(database.config(database.yaml() + SETTINGS), new SimpleMeterRegistry());
        items = grid.member(0).getMap("items");
        othersSucceed(keys(1));
    }

    @AfterAll
    void stop() {
        shards.close();
        grid.close();
    }

    /** Returns new keys of different partitions, because Hazelcast runs the stores of one partition in turn. */
    private List<String> keys(int count) {
        Set<Integer> partitions = new HashSet<>();
        return Stream.generate(() -> "key-" + nextKey.incrementAndGet())
                .filter(key -> partitions.add(
                        grid.member(0).getPartitionService().getPartition(key).getPartitionId()))
                .limit(count)
                .toList();
    }

    private List<String> keysOfEntries(int count) {
        return grid.keysOn(grid.member(0), Shop.SHARD, "entry-" + nextKey.incrementAndGet() + "-", count);
    }

    private CompletableFuture<?> put(String key, String column, String deed) {
        return (column.equals("value")
                        ? grid.kv().setAsync(key, deed)
                        : items.setAsync(key, json("{'%s':'%s'}".formatted(column, deed))))
                .toCompletableFuture();
    }

    private CompletableFuture<?> putDirectly(String key, String deed) {
        return CompletableFuture.runAsync(
                () -> shards.map("items", String.class)
                        .put(key, json("{'deed':'" + deed + "'}"))
                        .run(null, new Sending(Duration.ofMinutes(1))),
                task -> new Thread(task).start());
    }

    private CompletableFuture<?> load(String key) {
        return grid.member(0).getMap("shown").getAsync(key).toCompletableFuture();
    }

    private void othersSucceed(List<String> keys) {
        Stream.concat(
                        keys.stream().map(key -> put(key, "deed", "fine")),
                        keysOfEntries(3).stream().map(key -> put(key, "value", "fine")))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Sends a call with each state, and a healthy call after each, so that they share batches. */
    private static void eachFailsAlone(Function<Integer, CompletableFuture<?>> call) {
        List<CompletableFuture<?>> calls =
                IntStream.range(0, 2 * STATES.size()).boxed().map(call).toList();
        for (int number = 0; number < calls.size(); number += 2) {
            assertThatThrownBy(calls.get(number)::join)
                    .hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "SQLState " + deed(number), "as told");
            calls.get(number + 1).join();
        }
    }

    private void awaitOnSideLanes(int writes) {
        Gauge waiting = grid.meters()
                .get("throughline.queue.waiting")
                .tags("shard", Shop.SHARD, "lane", "locked")
                .gauge();
        await().until(() -> waiting.value() == writes);
    }

    private static String deed(int number) {
        return number % 2 == 0 ? STATES.get(number / 2) : "fine";
    }

    @ParameterizedTest
    @ValueSource(strings = {"deed", "deferred", "value"})
    void a_trigger_refuses_only_its_own_row_whatever_state_it_raises(String column) {
        List<String> keys = keysOfEntries(2 * STATES.size());

        eachFailsAlone(number -> put(keys.get(number), column, deed(number)));

        String stored = column.equals("value") ? "key FROM kv.entries" : "id FROM shop.items";
        assertThat(shop.query("SELECT " + stored)).filteredOn(keys::contains).hasSize(STATES.size());
    }

    @Test
    void a_direct_write_is_refused_whatever_state_its_trigger_raises() {
        List<String> keys = keys(2 * STATES.size());

        eachFailsAlone(number -> putDirectly(keys.get(number), deed(number)));
    }

    @Test
    void a_view_that_fails_for_one_key_is_read_for_the_others() {
        List<String> keys = keys(2 * STATES.size());
        IntStream.range(0, keys.size())
                .mapToObj(number -> put(keys.get(number), "shown", deed(number)))
                .toList()
                .forEach(CompletableFuture::join);

        eachFailsAlone(number -> load(keys.get(number)));
    }

    @Test
    void a_row_that_takes_too_long_is_refused_and_its_error_advises_no_retry() {
        List<String> keys = keys(20);
        put(keys.get(0), "shown", "sleep").join();

        List<CompletableFuture<?>> slow =
                List.of(load(keys.get(0)), put(keys.get(1), "deferred", "sleep"), putDirectly(keys.get(2), "sleep"));

        othersSucceed(keys.subList(3, 20));
        assertThat(load(keys.get(3)).join()).isNotNull();
        slow.forEach(call -> assertThatThrownBy(call::join)
                .hasMessageContainingAll("DATABASE_REFUSED]", "connections.socket-timeout", "again will not help"));
    }

    @Test
    void a_slow_row_is_written_and_stays_off_the_main_lane_the_next_time() {
        String key = keys(1).get(0);
        put(key, "deed", "nap").join();
        shop.execute("SELECT setval('shop.naps', 100)");

        put(key, "deed", "nap").join();

        assertThat(shop.query("SELECT deed FROM shop.items WHERE id = '" + key + "'"))
                .containsExactly("nap");
        assertThat(Integer.parseInt(
                        shop.query("SELECT last_value - 100 FROM shop.naps").get(0)))
                .as("runs of the trigger: at most one on each side lane")
                .isBetween(1, 2);
    }

    @Test
    void a_conditional_write_still_checks_its_row_on_a_side_lane() throws SQLException {
        String key = keys(1).get(0);
        CompletableFuture<HazelcastJsonValue> put;
        try (Connection user = shop.begin("INSERT INTO shop.items (id, shown) VALUES ('" + key + "', 'by SQL')")) {
            put = CompletableFuture.supplyAsync(
                    () -> items.putIfAbsent(key, json("{'shown':'fine'}")), task -> new Thread(task).start());
            awaitOnSideLanes(1);
            user.commit();
        }

        assertThat(put.join()).asString().contains("by SQL");
        assertThat(shop.query("SELECT shown FROM shop.items WHERE id = '" + key + "'"))
                .containsExactly("by SQL");
    }

    @Test
    void a_row_that_ends_its_session_is_given_up_and_the_others_are_written() {
        List<String> keys = keys(10);

        CompletableFuture<?> quits = put(keys.get(0), "deed", "quit");

        othersSucceed(keys.subList(1, 10));
        assertThatThrownBy(quits::join)
                .hasMessageContainingAll("[UNKNOWN WRITE_TIMEOUT]", "lost its connection each time");
        othersSucceed(keys.subList(0, 1));
    }

    @Test
    void two_hundred_puts_wait_for_a_locked_parent_while_others_are_written() throws SQLException {
        List<String> keys = keys(220);
        List<CompletableFuture<?>> blocked = new ArrayList<>();
        try (Connection user = shop.begin("SELECT FROM shop.teams FOR UPDATE")) {
            keys.subList(0, 200).forEach(key -> blocked.add(put(key, "team", "1")));
            othersSucceed(keys.subList(200, 210));
            awaitOnSideLanes(200);
            othersSucceed(keys.subList(210, 220));

            assertThat(blocked).noneMatch(CompletableFuture::isDone);
            user.rollback();
        }
        blocked.forEach(CompletableFuture::join);
        assertThat(shop.query("SELECT id FROM shop.items WHERE team = 1")).containsAll(keys.subList(0, 200));
    }

    @Tag("soak")
    @Tag("latency")
    @ParameterizedTest
    @CsvSource({"deed, XX000, 1", "deed, sleep, 1", "team, 1, 200"})
    void no_other_put_waits_for_more_than_a_second(String column, String deed, int count) throws SQLException {
        for (int warmUp = 0; warmUp < 20; warmUp++) {
            othersSucceed(keys(100));
        }
        List<String> keys = keys(count + 30);
        List<CompletableFuture<?>> harmful = new ArrayList<>();
        long slowest = 0;
        try (Connection user = shop.begin("SELECT FROM shop.teams FOR UPDATE")) {
            keys.subList(0, count).forEach(key -> harmful.add(put(key, column, deed)));
            long end = System.nanoTime() + Duration.ofSeconds(4).toNanos();
            for (long begin = System.nanoTime(); begin - end < 0; begin = System.nanoTime()) {
                othersSucceed(keys.subList(count, count + 30));
                slowest = Math.max(slowest, System.nanoTime() - begin);
            }
            user.rollback();
        }
        await().until(() -> harmful.stream().allMatch(CompletableFuture::isDone));
        System.out.printf(
                "Beside %d puts with %s = %s, the slowest other put took %d ms.%n",
                count, column, deed, slowest / 1_000_000);
        assertThat(Duration.ofNanos(slowest)).isLessThan(Duration.ofSeconds(1));
    }
}
