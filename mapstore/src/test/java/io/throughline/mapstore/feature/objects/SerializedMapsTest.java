package io.throughline.mapstore.feature.objects;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.TransactionalMap;
import example.shop.Shop;
import example.shop.Shop.Coupon;
import example.shop.Shop.Customer;
import example.shop.Shop.Note;
import example.shop.Shop.OrderKey;
import example.shop.Shop.Price;
import example.shop.Shop.Visitor;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Maps of the format any, on members that cannot deserialize the application's classes. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class SerializedMapsTest {

    private static final String MAPS = """
            maps:
              objects: {key-format: any, value-format: any}
              refreshed: {key-format: any, value-format: any, refresh-ahead: 0.5}
              customers: {key-format: long, value-format: any}
              labels: {key-format: any, value-format: text}
            """;
    private static final List<String> SHARDS = List.of("shard-1", "shard-2");

    private static void settings(Config config) {
        config.getMapConfig("refreshed").setTimeToLiveSeconds(2).setPerEntryStatsEnabled(true);
        config.getSerializationConfig()
                .setJavaSerializationFilterConfig(new JavaSerializationFilterConfig()
                        .setDefaultsDisabled(true)
                        .setBlacklist(new ClassFilter().addPrefixes("example.")));
    }

    private static void onGrid(GridDatabase database, int members, Consumer<HazelcastInstance> withClient) {
        onGrid(database, members, yaml -> yaml, withClient);
    }

    private static void onGrid(
            GridDatabase database, int members, UnaryOperator<String> change, Consumer<HazelcastInstance> withClient) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                database,
                members,
                yaml -> change.apply(yaml.replace(database.maps(), MAPS)),
                SerializedMapsTest::settings)) {
            HazelcastInstance client = grid.newClient(config -> Shop.register(config.getSerializationConfig()));
            try {
                withClient.accept(client);
            } finally {
                client.shutdown();
            }
        }
    }

    private static List<Object> objects() {
        Price price = new Price();
        price.cents = 250;
        Note note = new Note();
        note.text = "fragile";
        return List.of(
                new OrderKey(7, 1),
                new Customer("first", 3),
                new Coupon("SPRING"),
                price,
                note,
                17L,
                17,
                "",
                "nul \0",
                new BigDecimal("1.50"),
                new byte[0],
                new ArrayList<>(List.of(record("nested", 1), "b")));
    }

    private static GenericRecord record(String type, int number) {
        return GenericRecordBuilder.compact(type).setInt32("number", number).build();
    }

    @Test
    void keys_and_values_of_every_kind_survive_a_restart_of_everything(GridDatabase database) {
        onGrid(database, 2, client -> {
            objects().forEach(object -> client.getMap("objects").put(object, object));
            client.getMap("customers").set(1L, new Customer("old", 1));
            // An earlier version of the class, which had no visits.
            client.getMap("customers")
                    .set(
                            2L,
                            GenericRecordBuilder.compact("visitor")
                                    .setString("name", "older")
                                    .build());
            client.getMap("labels").set(new OrderKey(7, 1), "label");
        });
        assertThat(database.sum("SELECT count(*) FROM objects.entries"))
                .isEqualTo(objects().size());

        onGrid(database, 1, client -> {
            // Before this client serializes anything, which would register the schemas again.
            assertThat(client.getMap("customers").get(1L)).isEqualTo(new Customer("old", 1));
            assertThat(client.getMap("customers").get(2L)).isEqualTo(new Visitor("older", 0));
            for (Object object : objects()) {
                assertThat(client.getMap("objects").get(object))
                        .usingRecursiveComparison()
                        .withEqualsForType(GenericRecord::equals, GenericRecord.class)
                        .isEqualTo(object);
            }
            assertThat(client.getMap("labels").get(new OrderKey(7, 1))).isEqualTo("label");
        });
    }

    /** Runs on members, which have this class. */
    private record Count() implements EntryProcessor<Object, Object, Object> {
        @Override
        public Object process(Map.Entry<Object, Object> entry) {
            GenericRecord old = (GenericRecord) entry.getValue();
            return entry.setValue(record("counter", old.getInt32("number") + 1));
        }
    }

    @Test
    void every_kind_of_call_reaches_the_rows(GridDatabase database) {
        onGrid(database, 1, client -> {
            IMap<Object, Object> map = client.getMap("objects");
            map.addIndex(IndexType.SORTED, "number");
            Map<Object, Object> orders = new HashMap<>();
            for (int number = 0; number < 40; number++) {
                orders.put(new OrderKey(number % 4, number), new Coupon("c" + number));
            }
            Object key = new OrderKey(0, 0);

            map.putAll(orders);
            int partition = client.getPartitionService().getPartition(0L).getPartitionId();
            assertThat(database.sum("SELECT count(*) FROM objects.entries WHERE partition = " + partition))
                    .isEqualTo(10);
            map.evictAll();
            assertThat(map.getAll(orders.keySet())).isEqualTo(orders);
            map.evictAll();
            assertThat(map.remove(key, new Coupon("other"))).isFalse();
            map.evictAll();
            assertThat(map.replace(key, new Coupon("c0"), new Coupon("new"))).isTrue();
            map.evictAll();
            assertThat(map.putIfAbsent(key, 1)).isEqualTo(new Coupon("new"));
            client.executeTransaction(transaction -> {
                TransactionalMap<Object, Object> inside = transaction.getMap("objects");
                return inside.put(key, new Coupon("committed"));
            });
            map.evictAll();
            assertThat(map.remove(key)).isEqualTo(new Coupon("committed"));
            await().until(() -> {
                map.loadAll(false);
                return map.size() == orders.size() - 1;
            });
            await().until(() -> {
                map.loadAll(false);
                map.clear();
                return database.sum("SELECT count(*) FROM objects.entries") == 0;
            });

            for (String name : List.of("objects", "customers")) {
                IMap<Object, Object> counters = client.getMap(name);
                counters.set(5L, record("counter", 0));
                counters.evictAll();
                counters.executeOnKey(5L, new Count());
                counters.evictAll();
                counters.executeOnKeys(Set.of(5L), new Count());
                counters.evictAll();
                await().until(() -> record("counter", 2).equals(counters.get(5L))
                        && counters.keySet(Predicates.equal("number", 2)).equals(Set.of(5L)));
            }
        });
    }

    /** A member finds this class, but not a library that it needs. */
    private record Unlinked(int number) implements Serializable {
        private Object readResolve() {
            throw new NoClassDefFoundError("library/Missing");
        }
    }

    @Test
    void an_index_or_a_predicate_that_cannot_read_a_value_fails_no_read_or_write(GridDatabase database) {
        onGrid(database, 1, client -> {
            IMap<Object, Object> indexed = client.getMap("customers");
            indexed.addIndex(IndexType.SORTED, "number");
            indexed.set(1L, new Unlinked(1));
            indexed.evictAll();
            assertThat(indexed.containsKey(1L)).isTrue();

            IMap<Object, Object> watched = client.getMap("objects");
            Queue<Object> added = new ConcurrentLinkedQueue<>();
            watched.getQueryCache("ones", Predicates.equal("number", 1), true)
                    .addEntryListener((EntryAddedListener<Object, Object>) event -> added.add(event.getKey()), false);
            watched.addEntryListener(
                    (EntryAddedListener<Object, Object>) event -> {}, Predicates.equal("number", 1), false);
            watched.putAll(Map.of(1, new Coupon("one"), 2, new Unlinked(1)));
            watched.evict(1);
            assertThat(watched.get(1)).isEqualTo(new Coupon("one"));
            await().until(() -> {
                watched.delete(3);
                watched.set(3, record("matching", 1));
                return !added.isEmpty();
            });
            assertThat(added).containsOnly(3);
        });
    }

    @Test
    void an_entry_that_is_read_all_the_time_is_refreshed_ahead(GridDatabase database) {
        onGrid(database, 1, client -> {
            IMap<Object, Object> map = client.getMap("refreshed");
            Object key = new OrderKey(1, 1);
            map.set(key, new Coupon("kept"));

            // A refresh keeps the record, and with it its hits. After an expiry they would begin again.
            await().pollInterval(Duration.ofMillis(100)).until(() -> {
                assertThat(map.get(key)).isEqualTo(new Coupon("kept"));
                var view = CachedCopies.view(map, key);
                return view != null && view.getHits() > 25;
            });
        });
    }

    @Test
    void bad_keys_and_rows_fail_alone_and_with_a_code(GridDatabase database) {
        onGrid(database, 1, client -> {
            IMap<Long, Object> map = client.getMap("customers");
            map.setAll(Map.of(1L, new Coupon("one"), 2L, new Coupon("two")));
            SHARDS.forEach(shard -> database.execute(
                    shard, "UPDATE customers.entries SET value = set_byte(value, 9, 0) WHERE key = 1"));
            map.evictAll();

            assertThatThrownBy(() -> map.get(1L))
                    .hasMessageContaining("[REFUSED ROW_DAMAGED] load of key '1' in map 'customers'");
            assertThatThrownBy(() -> map.getAll(Set.of(1L, 2L))).hasMessageContaining("[REFUSED ROW_DAMAGED]");
            assertThat(map.get(2L)).isEqualTo(new Coupon("two"));
            map.set(1L, new Coupon("repaired"));
            map.evictAll();
            assertThat(map.get(1L)).isEqualTo(new Coupon("repaired"));

            byte[] longest = new byte[2048 - 12];
            new Random(39).nextBytes(longest);
            client.getMap("objects").set(longest, 1);
            assertThatThrownBy(() -> client.getMap("objects").set(new byte[longest.length + 1], 1))
                    .hasMessageContaining("[REFUSED KEY_INVALID]")
                    .hasMessageContaining("2049 bytes");
            assertThatThrownBy(() -> map.set(3L, new byte[1 << 20])).hasMessageContaining("[REFUSED VALUE_TOO_LARGE]");
        });
    }

    @Test
    void a_format_that_was_changed_stops_the_start(GridDatabase database) {
        onGrid(database, 1, client -> client.getMap("customers").set(1L, 1));

        assertThatThrownBy(() -> onGrid(
                        database,
                        1,
                        yaml -> yaml.replace("long, value-format: any", "long, value-format: binary")
                                .replace("any, value-format: text", "text, value-format: any"),
                        client -> {}))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("maps.customers has value-format binary")
                .hasMessageContaining("maps.labels has key-format text")
                .hasMessageContaining("maps.labels has value-format any");
    }

    @Test
    void a_missing_schema_has_a_code_until_it_is_restored(GridDatabase database) {
        GenericRecord first = GenericRecordBuilder.compact("customer")
                .setString("name", "old")
                .build();
        onGrid(database, 1, client -> {
            client.getMap("customers").setAll(Map.of(1L, first, 2L, record("kept", 2)));
            await().until(() -> database.sum("SELECT count(*) FROM throughline.compact_schema") == 4);
        });
        database.execute("shard-1", "DELETE FROM throughline.compact_schema");
        database.execute(
                "shard-2", "UPDATE throughline.compact_schema SET type_name = 'x' WHERE type_name = 'customer'");

        onGrid(database, 1, client -> {
            IMap<Long, Object> map = client.getMap("customers");
            assertThatThrownBy(() -> map.get(1L)).hasMessageContaining("[REFUSED SCHEMA_MISSING]");
            assertThat(map.get(2L)).isEqualTo(record("kept", 2));
            await().until(() -> database.query("shard-1", "SELECT type_name FROM throughline.compact_schema")
                    .equals(List.of("kept")));

            database.execute(
                    "shard-2", "UPDATE throughline.compact_schema SET type_name = 'customer' WHERE type_name = 'x'");
            await().ignoreExceptions().until(() -> first.equals(map.get(1L)));
            await().until(() -> database.sum("SELECT count(*) FROM throughline.compact_schema") == 4);
        });
    }

    @Test
    void a_put_waits_until_one_shard_has_its_schema(GridDatabase database) {
        String refuse = "ALTER TABLE throughline.compact_schema ADD CONSTRAINT refuse CHECK (false) NOT VALID";
        onGrid(database, 1, client -> {
            IMap<Long, Object> map = client.getMap("customers");
            SHARDS.forEach(shard -> database.execute(shard, refuse));

            assertThatThrownBy(() -> map.set(1L, record("new", 1)))
                    .hasStackTraceContaining("[REFUSED SHARD_UNAVAILABLE] the Compact schema of new");
            assertThat(database.sum("SELECT count(*) FROM customers.entries")).isZero();

            database.execute("shard-2", "ALTER TABLE throughline.compact_schema DROP CONSTRAINT refuse");
            await().ignoreExceptions().untilAsserted(() -> map.set(1L, record("new", 1)));
            assertThat(database.sum("SELECT count(*) FROM throughline.compact_schema"))
                    .isEqualTo(1);
        });
    }
}
