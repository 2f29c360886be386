package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.EvictionPolicy;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.config.PartitioningStrategyConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.nearcache.NearCacheStats;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.partition.PartitionAware;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.Throughline;
import io.throughline.member.SharedGrid;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The resilient map with the formats any and columns, on one member over a database of its own. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SerializedMapsTest {

    private static final List<String> SHARDS = List.of("shard-1", "shard-2");

    public record OrderKey(long customer, int number) implements PartitionAware<Long> {
        @Override
        public Long getPartitionKey() {
            return customer;
        }
    }

    public record Order(String item, int count) {}

    public record Customer(long id, String name, double balance) {}

    /** Stores numbers negated, and rejects 13. */
    private static class Negating implements MapInterceptor {
        @Override
        public @Nullable Object interceptGet(@Nullable Object value) {
            return value instanceof Integer number ? Integer.valueOf(-number) : value;
        }

        @Override
        public @Nullable Object interceptPut(Object old, Object value) {
            if (value.equals(13)) {
                throw new IllegalArgumentException("13 is unlucky");
            }
            return interceptGet(value);
        }

        @Override
        public Object interceptRemove(Object value) {
            return value;
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public void afterPut(Object value) {}

        @Override
        public void afterRemove(Object value) {}
    }

    /** The first get sees "free", as if another writer had set that value just then. */
    private static final class BrieflyFree extends Negating {
        private boolean shown;

        @Override
        public @Nullable Object interceptGet(@Nullable Object value) {
            boolean first = !shown;
            shown = true;
            return first ? "free" : value;
        }
    }

    /** Occupies the partition's thread while the value is stored, so that the owner cannot answer. The value must equal its key. */
    private static final class Stalling extends Negating {
        private static final CompletableFuture<Void> RELEASED = new CompletableFuture<>();

        @Override
        public Object interceptPut(Object old, Object value) {
            var owner = (HazelcastInstanceProxy) Hazelcast.getHazelcastInstanceByName("doomed");
            BitSet partitions = new BitSet();
            partitions.set(owner.getPartitionService().getPartition(value).getPartitionId());
            owner.getOriginal()
                    .node
                    .getNodeEngine()
                    .getOperationService()
                    .executeOnPartitions(partition -> (Runnable) RELEASED::join, partitions);
            return value;
        }
    }

    private static final class Watching extends Negating implements ReadOnly {}

    /** Turns into the name of the thread that deserializes it. */
    private static final class Witness implements Serializable {
        private Object readResolve() {
            return Thread.currentThread().getName();
        }
    }

    private SharedGrid shared;
    private Path settings;
    private HazelcastInstance member;
    private HazelcastInstance client;
    private ResilientGrid grid;

    @BeforeAll
    void start(SharedGrid sharedGrid) throws IOException {
        shared = sharedGrid;
        SHARDS.forEach(shard -> shared.sql(shard).update("CREATE DATABASE serialized OWNER throughline_owner"));
        shared.sql("shard-2", "serialized").update("""
                CREATE TABLE customers (id bigint PRIMARY KEY, full_name text CHECK (full_name <> ''), balance float8 NOT NULL);
                CREATE FUNCTION round_balance() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.balance := round(NEW.balance); RETURN NEW; END';
                CREATE TRIGGER rounded BEFORE INSERT OR UPDATE ON customers FOR EACH ROW EXECUTE FUNCTION round_balance();
                GRANT ALL ON customers TO throughline""");
        settings = TestClient.settings(shared, "");
        Files.writeString(
                settings,
                Files.readString(settings)
                                .replace("name: throughline", "name: serialized")
                                .replaceFirst("(?s)undeclared-maps:.*", "")
                        + """
                        members: 1
                        migration: {password-file: %s}
                        fallback: {cache-timeout: 10s, overlay: 15s, direct-timeout: 30s}
                        maps:
                          orders: {key-format: any, value-format: any}
                          routed: {key-format: any, value-format: any, entry-ttl: row}
                          intercepted: {value-format: any}
                          destroyed: {value-format: text}
                          "*": {key-format: any, value-format: any, semantics: plain, schema: others}
                          plain: {value-format: any, semantics: plain}
                          sessions: {value-format: text, entry-ttl: row}
                          near: {key-format: any, value-format: any}
                          customers:
                            table: customers
                            shard: shard-2
                            value-format: columns
                            type-name: %s
                            columns: {full_name: {field: name}}
                        """.formatted(shared.shards().secrets().owner(), Customer.class.getName()));
        Config config = memberConfig(UUID.randomUUID().toString());
        member = Throughline.open(settings, new SimpleMeterRegistry())
                .nearCache("near")
                .nearCache("destroyed")
                .join(config);
        ClientConfig clientConfig = new ClientConfig()
                .setClusterName(config.getClusterName())
                .addNearCacheConfig(new NearCacheConfig("orders"));
        NearCaches.enable(clientConfig, "near");
        NearCaches.enable(clientConfig, "destroyed");
        clientConfig
                .getNetworkConfig()
                .addAddress("127.0.0.1:"
                        + member.getCluster().getLocalMember().getAddress().getPort());
        client = HazelcastClient.newHazelcastClient(clientConfig);
        grid = ResilientGrid.open(client, settings, new SimpleMeterRegistry());
    }

    private static Config memberConfig(String cluster) {
        Config config = new Config()
                .setClusterName(cluster)
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.addMapConfig(new MapConfig("plain").setTimeToLiveSeconds(7_200));
        config.getMapConfig("bounded")
                .getEvictionConfig()
                .setEvictionPolicy(EvictionPolicy.LRU)
                .setSize(1_000);
        for (String name : List.of("routed", "routed_near")) {
            config.getMapConfig(name)
                    .setTimeToLiveSeconds(5)
                    .setPartitioningStrategyConfig(new PartitioningStrategyConfig(new StringPartitioningStrategy()));
        }
        config.getMapConfig("routed_near").setNearCacheConfig(new NearCacheConfig().setTimeToLiveSeconds(5));
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true);
        return config;
    }

    @AfterAll
    void end() {
        grid.close();
        client.shutdown();
        member.shutdown();
        SHARDS.forEach(shard -> shared.sql(shard).update("DROP DATABASE serialized WITH (FORCE)"));
    }

    @Test
    void near_caches_of_a_client_and_a_member_hold_objects() {
        OrderKey key = new OrderKey(7, 1);
        try (ResilientGrid embedded = ResilientGrid.open(member, settings, new SimpleMeterRegistry())) {
            for (ResilientGrid each : List.of(grid, embedded)) {
                ResilientKeyedMap<OrderKey, Order> near = each.map("near", OrderKey.class);
                IMap<OrderKey, Order> plain = (each.equals(grid) ? client : member).getMap("near");
                Order order = new Order(each.equals(grid) ? "client" : "member", 1);

                near.put(key, order);

                await().until(() -> {
                    assertThat(near.get(key).value()).isEqualTo(order);
                    return plain.getLocalMapStats().getNearCacheStats().getHits() > 0;
                });
                assertThat(plain.get(key)).isEqualTo(order);
            }
        }
    }

    @Test
    void a_map_that_was_destroyed_gets_a_near_cache_that_is_used_and_invalidated() {
        for (HazelcastInstance reader : List.of(client, member)) {
            try (ResilientGrid own = ResilientGrid.open(reader, settings, new SimpleMeterRegistry())) {
                ResilientMap<String> resilient = own.map("destroyed");
                client.getMap("destroyed").destroy();
                NearCacheStats copies =
                        reader.getMap("destroyed").getLocalMapStats().getNearCacheStats();
                String key = reader.getName();
                await().until(() -> resilient.get(key).value() == null && copies.getHits() > 0);

                (reader.equals(client) ? member : client).getMap("destroyed").set(key, "new");

                // Hazelcast counts the expiry of a copy as an invalidation, too.
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> copies.getInvalidationRequests() > copies.getExpirations());
                assertThat(resilient.get(key).value()).isEqualTo("new");
            }
        }
    }

    /** A direct write that went to another shard than the member's would not be found by the member. */
    @Test
    void members_and_direct_writes_agree_on_rows_and_shards() {
        ResilientKeyedMap<OrderKey, Order> orders = grid.map("orders", OrderKey.class);
        IMap<OrderKey, Order> plain = client.getMap("orders");
        Order tea = new Order("tea", 1);
        Order more = new Order("tea", 2);

        for (OrderKey key :
                LongStream.range(0, 12).mapToObj(id -> new OrderKey(id, 1)).toList()) {
            assertThat(orders.putIfAbsent(key, tea).applied()).isTrue();
            assertThat(member.getMap("orders").get(key)).isEqualTo(tea);
            assertThat(plain.get(key)).isEqualTo(tea);
            assertThat(orders.put(key, more)).isEqualTo(ServedBy.CACHE);
            assertThat(plain.get(key)).isEqualTo(more);
            assertThat(orders.putIfAbsent(key, tea)).isEqualTo(new Decision<>(false, more));
            assertThat(orders.replace(key, more, tea).applied()).isTrue();
            assertThat(orders.getAll(List.of(key)).values())
                    .extracting(Reading::value)
                    .containsExactly(tea);
            assertThat(plain.get(key)).isEqualTo(tea);
            orders.remove(key);
            assertThat(plain.get(key)).isNull();
        }
    }

    @Test
    void no_lane_waits_for_a_deserializer() {
        ResilientMap<Object> map = grid.map("orders");
        map.putIfAbsent("witness", new Witness());

        assertThat(map.putIfAbsent("witness", 1).current()).isEqualTo("throughline-client-deserializer");
    }

    @Test
    void a_client_reads_a_compact_class_whose_schema_it_has_to_fetch() {
        GenericRecord record =
                GenericRecordBuilder.compact("new").setInt32("number", 1).build();
        member.getMap("orders").set("new", record);

        assertThat(grid.map("orders").getAsync("new"))
                .succeedsWithin(PATIENCE)
                .isEqualTo(new Reading<>(record, ServedBy.CACHE));
        assertThat(grid.map("orders").get("absent").value()).isNull();
    }

    @Test
    void a_member_follows_the_strategy_of_its_map() {
        try (ResilientGrid embedded = ResilientGrid.open(member, settings, new SimpleMeterRegistry())) {
            ResilientMap<Integer> routed = embedded.map("routed");
            for (int number = 0; number < 8; number++) {
                routed.put("put-" + number + "@a", -2);
                assertThat(routed.get("put-" + number + "@a").value()).isEqualTo(-2);
                routed.putAll(Map.of("put-" + number + "@a", number));
                assertThat(routed.get("put-" + number + "@a").value()).isEqualTo(number);
                routed.putIfAbsent("direct-" + number + "@a", number);

                assertThat(routed.putIfAbsent("put-" + number + "@a", -1).current())
                        .isEqualTo(number);
                assertThat(member.getMap("routed").get("direct-" + number + "@a"))
                        .isEqualTo(number);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"routed", "routed_near"})
    void a_members_asynchronous_calls_and_setTtl_follow_the_strategy_of_its_map(String name) {
        IMap<String, Integer> map = member.getMap(name);
        for (int number = 0; number < 8; number++) {
            String key = "async-" + number + "@a";
            map.set(key, 0);
            map.setAsync(key, 1).toCompletableFuture().join();
            assertThat(map.get(key)).isOne();
            assertThat(map.putAsync(key, 2).toCompletableFuture().join()).isOne();
            map.set(key, 3);
            assertThat(map.getAsync(key).toCompletableFuture().join()).isEqualTo(3);
            assertThat(map.setTtl(key, 4, TimeUnit.SECONDS)).isTrue();
            assertThat(map.getEntryView(key).getTtl()).isEqualTo(4_000);
            map.set(key, 4);
            assertThat(map.removeAsync(key).toCompletableFuture().join()).isEqualTo(4);
            assertThat(map.get(key)).isNull();
        }
    }

    @Test
    void members_serve_every_value_while_a_map_has_an_interceptor() {
        ResilientMap<Object> map = grid.map("intercepted");
        with(new Negating(), () -> {
            map.remove("a"); // From now on, this client would read the key from its shard.
            assertThat(map.putIfAbsent("a", "text").applied()).isTrue();
            assertThat(map.replace("a", "text", 1).applied()).isTrue();
            assertThat(map.get("a")).isEqualTo(new Reading<>(1, ServedBy.CACHE));
            assertThat(map.putIfAbsent("a", 2)).isEqualTo(new Decision<>(false, 1));
            assertThatThrownBy(() -> map.replace("a", 1, 2)).hasMessageContaining("Use an entry processor");
            assertThatThrownBy(() -> map.put("a", 13))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("unlucky");
            assertThat(map.put("a", 3)).isEqualTo(ServedBy.CACHE);
        });

        assertThat(map.get("a")).isEqualTo(new Reading<>(-3, ServedBy.SHARD));
        with(new Watching(), () -> assertThat(map.get("a").servedBy()).isEqualTo(ServedBy.SHARD));
    }

    @Test
    void an_intercepted_put_that_no_member_takes_is_refused_and_never_stored() throws IOException {
        Path impatient = Files.writeString(
                settings.resolveSibling("impatient.yaml"),
                Files.readString(settings)
                        .replaceFirst("fallback: .cache-timeout: 10s.*", "attempts: {max-clock-skew: 3s}"));
        IMap<String, Object> plain = member.getMap("intercepted");
        try (ResilientGrid other = ResilientGrid.open(client, impatient, new SimpleMeterRegistry())) {
            with(new Negating(), () -> {
                plain.lock("late");
                assertThatThrownBy(() -> other.map("intercepted").put("late", 1))
                        .hasMessageContainingAll("[REFUSED MAP_INTERCEPTED]", "did not answer");
                plain.unlock("late");

                assertThat(plain.get("late")).isNull();
            });
        }
    }

    @Test
    void an_intercepted_replace_decides_again_if_its_condition_holds_just_after_it_has_failed() {
        ResilientMap<Object> map = grid.map("intercepted");
        map.put("seat", "held");

        with(
                new BrieflyFree(),
                () -> assertThat(map.replace("seat", "free", "mine")).isEqualTo(new Decision<>(false, "held")));
    }

    /** Hazelcast repeats a member's call on the next owner, where it finds its own value. */
    @Test
    void an_intercepted_put_if_absent_is_applied_if_its_owner_dies_after_the_store() {
        Config config = memberConfig(member.getConfig().getClusterName()).setInstanceName("doomed");
        config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .addMember("127.0.0.1:"
                        + member.getCluster().getLocalMember().getAddress().getPort());
        HazelcastInstance doomed =
                Throughline.open(settings, new SimpleMeterRegistry()).join(config);
        try (ResilientGrid embedded = ResilientGrid.open(member, settings, new SimpleMeterRegistry())) {
            String key = await().until(
                            shared::freshKey,
                            fresh -> doomed.getCluster()
                                            .getLocalMember()
                                            .equals(member.getPartitionService()
                                                    .getPartition(fresh)
                                                    .getOwner())
                                    && member.getPartitionService().isClusterSafe());
            with(new Stalling(), () -> {
                var decision = embedded.map("intercepted").putIfAbsentAsync(key, key);
                String row = "SELECT key FROM intercepted.entries WHERE key = ? AND value IS NOT NULL";
                await().until(() -> SHARDS.stream()
                        .anyMatch(shard -> !shared.sql(shard, "serialized")
                                .column(row, key)
                                .isEmpty()));
                var unused = decision.whenComplete((answer, failure) -> Stalling.RELEASED.complete(null));

                doomed.getLifecycleService().terminate();

                assertThat(decision).succeedsWithin(PATIENCE).isEqualTo(new Decision<>(true, null));
            });
        } finally {
            Stalling.RELEASED.complete(null);
            doomed.getLifecycleService().terminate();
            await().until(member.getPartitionService()::isClusterSafe);
        }
    }

    @Test
    void a_map_that_the_applications_settings_keep_in_memory_cannot_be_opened() {
        try (ResilientGrid embedded = ResilientGrid.open(member, settings, new SimpleMeterRegistry())) {
            for (ResilientGrid each : List.of(grid, embedded)) {
                assertThatThrownBy(() -> each.map("bounded").putIfAbsent("a", "direct"))
                        .isInstanceOf(GridConfigException.class)
                        .hasMessageContaining("'bounded' stays in memory, because an eviction policy bounds it");
                each.map("unbounded").putIfAbsent("a", "direct");
            }
        }
        assertThat(client.getMap("unbounded").get("a")).isEqualTo("direct");
        assertThat(client.getMap("bounded").isLocked("a")).isFalse();
    }

    @Test
    void conditional_writes_keep_the_row_of_a_plain_map() {
        ResilientMap<String> map = grid.map("plain");
        IMap<String, String> stock = client.getMap("plain");
        assertThat(map.putIfAbsent("decided", "first").applied()).isTrue();
        assertThat(stock.get("decided")).isEqualTo("first");
        assertThat(map.replace("decided", "first", "second").applied()).isTrue();
        assertThat(stock.get("decided")).isEqualTo("second");

        String interceptor = member.getMap("plain").addInterceptor(new Negating());
        try {
            assertThat(map.putIfAbsent("decided", "other")).isEqualTo(new Decision<>(false, "second"));
        } finally {
            member.getMap("plain").removeInterceptor(interceptor);
        }
    }

    @Test
    void a_fallback_on_a_plain_map_outlasts_the_overlay_and_gets_the_lifetime_of_its_map() throws IOException {
        Path hasty = Files.writeString(
                settings.resolveSibling("hasty.yaml"),
                Files.readString(settings).replace("cache-timeout: 10s, overlay: 15s", "overlay: 1s"));
        try (ResilientGrid other = ResilientGrid.open(client, hasty, new SimpleMeterRegistry())) {
            ResilientMap<String> map = other.map("plain");
            member.getMap("plain").lock("fallen");
            try {
                assertThat(map.put("fallen", "direct")).isEqualTo(ServedBy.SHARD);
            } finally {
                member.getMap("plain").unlock("fallen");
            }

            Reading<String> reading = await().until(() -> map.get("fallen"), read -> read.servedBy() == ServedBy.CACHE);
            assertThat(reading.value()).isEqualTo("direct");
        }
        String lifetime =
                "SELECT (expires_at - ttl_start)::text FROM plain.entries WHERE key = 'fallen' AND expires_at IS NOT NULL";
        await().untilAsserted(() -> assertThat(SHARDS.stream()
                        .flatMap(shard -> shared.sql(shard, "serialized").<String>column(lifetime).stream()))
                .containsExactly("02:00:00"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain    | ttl_ms = 0, max_idle_ms = 10800000
            sessions | lifetime = ARRAY[round(date_part('epoch', now() + '1 hour') * 1e6), 0, 10800000, 0]
            """)
    void a_direct_read_lets_the_idle_time_begin_anew(String name, String idle) throws IOException {
        Path direct = Files.writeString(
                settings.resolveSibling("direct.yaml"),
                Files.readString(settings).replace("overlay: 15s", "overlay: 60s"));
        try (ResilientGrid other = ResilientGrid.open(client, direct, new SimpleMeterRegistry())) {
            ResilientMap<String> map = other.map(name);
            map.putIfAbsent("idle", "v");
            SHARDS.forEach(shard -> shared.sql(shard, "serialized")
                    .update("UPDATE " + name + ".entries SET " + idle
                            + ", expires_at = now() + interval '1 hour' WHERE key = 'idle'"));

            assertThat(map.get("idle").servedBy()).isEqualTo(ServedBy.SHARD);

            String renewed = "SELECT key FROM " + name
                    + ".entries WHERE key = 'idle' AND expires_at > now() + interval '2 hours'";
            await().until(() -> SHARDS.stream()
                    .anyMatch(shard ->
                            !shared.sql(shard, "serialized").column(renewed).isEmpty()));
        }
    }

    private void with(MapInterceptor interceptor, Runnable calls) {
        String id = member.getMap("intercepted").addInterceptor(interceptor);
        try {
            calls.run();
        } finally {
            member.getMap("intercepted").removeInterceptor(id);
        }
    }

    @Test
    void a_client_whose_file_says_binary_is_refused() throws IOException {
        Path wrong = Files.writeString(
                settings.resolveSibling("binary.yaml"),
                Files.readString(settings).replace("{value-format: any}", "{value-format: binary}"));

        assertThatThrownBy(() -> ResilientGrid.open(client, wrong))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("maps.intercepted has value-format binary");
    }

    @Test
    void a_row_of_a_users_table_is_the_same_object_from_a_member_and_from_the_shard() {
        ResilientKeyedMap<Long, Customer> customers = grid.map("customers", Long.class);
        IMap<Long, Customer> plain = client.getMap("customers");

        assertThat(customers.put(1L, new Customer(1, "a", 1.25))).isEqualTo(ServedBy.CACHE);
        assertThat(customers.get(1L)).isEqualTo(new Reading<>(new Customer(1, "a", 1), ServedBy.CACHE));
        assertThat(customers.putIfAbsent(1L, new Customer(1, "b", 0)))
                .isEqualTo(new Decision<>(false, new Customer(1, "a", 1)));
        assertThat(customers.putIfAbsent(2L, new Customer(2, "b", 1.75)).applied())
                .isTrue();
        assertThat(customers.get(2L).value()).isEqualTo(new Customer(2, "b", 2));
        assertThat(plain.get(2L)).isEqualTo(new Customer(2, "b", 2));

        assertThatThrownBy(() -> customers.put(3L, new Customer(3, "", 0)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("customers_full_name_check");
        assertThatThrownBy(() -> grid.map("customers", Long.class).put(3L, new Order("tea", 1)))
                .hasMessageContainingAll("[REFUSED VALUE_TYPE]", "has no column");
        assertThat(customers.replace(1L, new Customer(1, "a", 2), new Customer(1, "b", 1)))
                .isEqualTo(new Decision<>(false, new Customer(1, "a", 1)));
        assertThat(customers
                        .replace(1L, new Customer(1, "a", 1), new Customer(1, "b", 1))
                        .applied())
                .isTrue();
        assertThat(customers.get(1L).value()).isEqualTo(new Customer(1, "b", 1));
    }
}
