package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.client.direct.DirectGrid;
import io.throughline.mapstore.LoadProgress;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** A user's table with a problem takes only its own map out of service. The tests are the steps of one grid's life. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutOfServiceTest {

    private static final String CODE = "[REFUSED MAP_OUT_OF_SERVICE]";
    private static final HazelcastJsonValue VALUE = json("{'count':1}");

    private Shop shop;
    private EmbeddedGrid grid;
    private HazelcastInstance first;
    private HazelcastInstance client;

    private static final class Reads implements EntryProcessor<Object, Object, Object>, ReadOnly {
        private static final long serialVersionUID = 1;

        @Override
        public Object process(Map.Entry<Object, Object> entry) {
            return entry.getValue();
        }

        @Override
        public @Nullable EntryProcessor<Object, Object, Object> getBackupProcessor() {
            return null;
        }
    }

    @BeforeAll
    void start(GridDatabase database) {
        shop = Shop.create(database, """
                CREATE TABLE keyless (id bigint, count integer);
                INSERT INTO keyless VALUES (1, 7);
                CREATE TABLE watched (id bigint PRIMARY KEY, count integer);
                CREATE TABLE good (id bigint PRIMARY KEY, count integer);
                GRANT USAGE ON SCHEMA shop TO throughline_owner;
                GRANT TRIGGER ON good TO throughline_owner""");
        grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> "partitions: 13\n"
                        + yaml.replace(database.maps(), "maps:\n  kv: {value-format: text}\n")
                        + Shop.map("absent", "outside-writes: seen-at-once")
                        + Shop.map("keyless", "whole-map-calls: stored", "initial-load: all")
                        + Shop.map("watched", "outside-writes: seen-at-once", "keep-for: 1h")
                        + Shop.map("good", "whole-map-calls: memory"),
                config -> config.getSerializationConfig()
                        .setJavaSerializationFilterConfig(
                                new JavaSerializationFilterConfig().setDefaultsDisabled(true)));
        first = grid.member(0);
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    private static Map<String, String> outages(HazelcastInstance member) {
        return Throughline.of(member).orElseThrow().mapsOutOfService();
    }

    private static void refusesEveryCall(HazelcastInstance caller, String name, long key, String cause) {
        IMap<Object, Object> map = caller.getMap(name);
        List<ThrowingCallable> calls = List.of(
                () -> map.get(key),
                () -> map.executeOnKey(key, new Reads()),
                () -> map.getEntryView(key),
                () -> map.containsKey(key),
                () -> map.getAll(Set.of(key)),
                () -> map.set(key, VALUE),
                () -> map.putIfAbsent(key, VALUE),
                () -> map.replace(key, VALUE, VALUE),
                () -> map.putAll(Map.of(key, VALUE)),
                () -> map.putTransient(key, VALUE, 1, TimeUnit.SECONDS),
                () -> map.setTtl(key, 1, TimeUnit.SECONDS),
                () -> map.delete(key),
                () -> map.executeOnKeys(Set.of(key), new Reads()),
                () -> map.loadAll(Set.of(key), true),
                map::size,
                map::isEmpty,
                map::values,
                () -> map.containsValue(VALUE),
                () -> map.iterator().forEachRemaining(entry -> {}),
                () -> caller.executeTransaction(
                        transaction -> transaction.getMap(name).put(key, VALUE)));
        for (int call = 0; call < calls.size(); call++) {
            assertThatThrownBy(calls.get(call), "call %d on %s", call, name).hasMessageContainingAll(CODE, cause);
        }
        assertThat(map.isLocked(key)).isFalse();
    }

    @Test
    @Order(1)
    void every_call_is_refused_with_the_cause_and_the_other_maps_work() {
        assertThat(outages(first)).containsOnlyKeys("absent", "keyless", "watched");
        for (HazelcastInstance caller : List.of(first, client)) {
            refusesEveryCall(caller, "absent", 1, "has no table shop.absent");
            refusesEveryCall(caller, "keyless", 1, "has no primary key");
            refusesEveryCall(caller, "watched", 1, "GRANT TRIGGER ON shop.watched");
            assertThatThrownBy(() -> caller.getMap("keyless").removeAll(Predicates.alwaysTrue()))
                    .hasMessageContaining(CODE);
            assertThatThrownBy(() -> caller.getMap("keyless").loadAll(true)).hasMessageContaining(CODE);
        }
        client.getMap("good").set(1L, VALUE);
        assertThat(shop.query("SELECT count FROM shop.good")).containsExactly("1");

        try (DirectGrid direct =
                DirectGrid.open(Throughline.of(first).orElseThrow().config(), new SimpleMeterRegistry())) {
            assertThatThrownBy(() -> direct.map("keyless", Long.class))
                    .hasMessageContainingAll(CODE, "has no primary key");
            assertThat(direct.map("good", Long.class)).isNotNull();
        }
    }

    @Test
    @Order(2)
    void a_map_comes_back_by_itself_with_its_triggers_and_its_initial_load() throws SQLException {
        try (Connection writer = shop.begin("INSERT INTO shop.watched VALUES (1, 1)")) {
            shop.execute(
                    "ALTER TABLE shop.keyless ADD PRIMARY KEY (id); GRANT TRIGGER ON shop.watched TO throughline_owner");
            await().untilAsserted(
                            () -> assertThat(outages(first).get("watched")).contains("End the long transaction"));
            writer.commit();
        }
        await().untilAsserted(() -> assertThat(outages(first)).containsOnlyKeys("absent"));

        assertThat(client.getMap("keyless").size()).isEqualTo(1);
        await().untilAsserted(
                        () -> assertThat(Throughline.of(first).orElseThrow().initialLoads())
                                .extracting(LoadProgress::entries)
                                .containsExactly(1L));
        IMap<Long, HazelcastJsonValue> watched = client.getMap("watched");
        CachedCopies.awaitDroppedAfter(
                watched, Set.of(1L), () -> shop.execute("UPDATE shop.watched SET count = count"));
    }

    @Test
    @Order(3)
    void members_that_disagree_share_partitions_and_backups() {
        IMap<Long, HazelcastJsonValue> good = first.getMap("good");
        LongStream.range(0, 100).forEach(key -> CachedCopies.setLasting(good, key, VALUE));
        shop.execute("CREATE TABLE shop.child () INHERITS (shop.good)");
        HazelcastInstance second = grid.join();
        grid.awaitSafe();
        assertThat(outages(second)).containsOnlyKeys("absent", "good");
        assertThat(second.getMap("good").getLocalMapStats().getOwnedEntryCount())
                .isPositive();

        long refused = keyOf(second, 0);
        refusesEveryCall(first, "good", refused, "has child tables");
        assertThatThrownBy(() -> second.getMap("good").get(refused)).hasMessageContaining(CODE);
        long served = keyOf(first, 0);
        long removed = keyOf(first, served + 1);
        first.executeTransaction(transaction -> transaction.getMap("good").remove(removed));
        CachedCopies.setLasting(second.getMap("good"), served, json("{'count':2}"));
        first.executeTransaction(transaction -> transaction.getMap("good").put(served, json("{'count':3}")));

        shop.execute("DROP TABLE shop.child");
        grid.shutDown(first);
        await().untilAsserted(() -> assertThat(outages(second)).containsOnlyKeys("absent"));
        assertThat(second.getMap("good").get(removed)).isNull();
        assertThat(second.getMap("good").get(served)).asString().contains("\"count\":3");
        assertThat(second.getMap("good").get(refused)).asString().contains("\"count\":1");
    }

    private static long keyOf(HazelcastInstance owner, long from) {
        return LongStream.range(from, 100)
                .filter(key ->
                        owner.getPartitionService().getPartition(key).getOwner().localMember())
                .findFirst()
                .orElseThrow();
    }
}
