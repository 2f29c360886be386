package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.spi.impl.ClientInvocationServiceImpl;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionOptions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.NearCaches;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.MemberReader;
import io.throughline.mapstore.hazelcast.access.ReadMessage;
import io.throughline.mapstore.hazelcast.node.Evictions;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.hazelcast.shared.PartitionTask;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The resilient map's getAll and its concurrent gets, which share messages to each member. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class MemberReadsTest {

    private static final String MAPS = """
            maps:
              kv: {value-format: text}
              ending: {value-format: text, entry-ttl: row}
              plain: {value-format: text, semantics: plain}
              kept: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}
              objects: {value-format: any}
              near: {value-format: text}
              intercepted: {value-format: text}
            """;

    /** One for each member, and a few for heartbeats and whatever else the client sends meanwhile. */
    private static final int FEW_MESSAGES = 20;

    private GridDatabase database;
    private EmbeddedGrid grid;
    private HazelcastInstance client;
    private ResilientGrid resilient;
    private ResilientMap<String> kv;

    @BeforeAll
    void start(GridDatabase empty) {
        database = empty;
        grid = EmbeddedGrid.start(database, 2, yaml -> yaml.replace(database.maps(), MAPS));
        grid.kv().get("assigns the partitions");
        grid.awaitSafe();
        client = grid.newClient(config -> {
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            NearCaches.enable(config, "near");
        });
        resilient = open(TestClient.PATIENT);
        kv = resilient.map("kv");
        awaitFewMessages();
    }

    @AfterAll
    void stop() {
        resilient.close();
        client.shutdown();
        grid.close();
    }

    private ResilientGrid open(String settings) {
        return ResilientGrid.open(
                client,
                database.settings(settings + database.yaml(database.hosts()) + MAPS),
                new SimpleMeterRegistry());
    }

    /** The client learns of the members and their partitions in its own time. */
    private void awaitFewMessages() {
        PartitionService known = client.getPartitionService();
        await().until(() -> grid.members().stream()
                .allMatch(member -> grid.keysOf(member, "owned-").stream()
                        .map(key -> known.getPartition(key).getOwner())
                        .allMatch(owner -> owner != null
                                && owner.getUuid()
                                        .equals(member.getLocalEndpoint().getUuid()))));
        await().until(() -> messagesOf(() -> kv.getAll(newKeys(100))) < FEW_MESSAGES);
    }

    private long messagesOf(Runnable calls) {
        var ids = ((ClientInvocationServiceImpl) ((HazelcastClientProxy) client).client.getInvocationService())
                .getCallIdSequence();
        long before = ids.getLastCallId();
        calls.run();
        return ids.getLastCallId() - before;
    }

    private static List<String> newKeys(int count) {
        return Stream.generate(() -> UUID.randomUUID().toString()).limit(count).toList();
    }

    private List<String> stored(String map, int count, Function<String, Object> valueOf) {
        List<String> keys = newKeys(count);
        grid.member(0).getMap(map).setAll(keys.stream().collect(Collectors.toMap(key -> key, valueOf)));
        return keys;
    }

    /** A key that is alone at its member would be sent as a single get. */
    private List<String> withCompany(String key) {
        return Stream.concat(Stream.of(key), grid.keysOn(ownerOf(key), "shard-2", key, 10).stream())
                .toList();
    }

    private HazelcastInstance ownerOf(String key) {
        return grid.ownersOf(key).get(0);
    }

    private void dropCopies(String map) {
        new MemberMaps(MemberInternals.of(grid.member(0))).dropCopies(map);
    }

    private static <V> Reading<V> cached(@Nullable V value) {
        return new Reading<>(value, ServedBy.CACHE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "ending", "plain", "kept", "objects", "near"})
    void hits_misses_and_absent_keys_come_in_their_order_with_few_messages(String map) {
        Function<String, Object> valueOf = key -> map.equals("objects")
                ? GenericRecordBuilder.compact("new-to-the-client")
                        .setString("key", key)
                        .build()
                : key;
        List<String> present = new ArrayList<>(stored(map, 150, valueOf));
        dropCopies(map);
        present.addAll(stored(map, 100, valueOf));
        Map<String, Reading<Object>> expected = new TreeMap<>();
        present.forEach(key -> expected.put(key, cached(valueOf.apply(key))));
        newKeys(50).forEach(key -> expected.put(key, cached(null)));

        assertThat(messagesOf(() ->
                        assertThat(resilient.map(map).getAll(expected.keySet())).containsExactlyEntriesOf(expected)))
                .isLessThan(FEW_MESSAGES);
        dropCopies(map);
        expected.putAll(stored(map, 300, valueOf).stream()
                .collect(Collectors.toMap(key -> key, key -> cached(valueOf.apply(key)))));
        assertThat(getConcurrently(resilient.map(map), expected.keySet())).isEqualTo(expected);
    }

    private static <V> List<CompletableFuture<Reading<V>>> begin(ResilientMap<V> map, Collection<String> keys) {
        return keys.stream().map(key -> map.getAsync(key).toCompletableFuture()).toList();
    }

    private static <V> Map<String, Reading<V>> getConcurrently(ResilientMap<V> map, Collection<String> keys) {
        var gets = begin(map, keys).iterator();
        Map<String, Reading<V>> readings = new LinkedHashMap<>();
        keys.forEach(key -> readings.put(key, gets.next().join()));
        return readings;
    }

    @Test
    void concurrent_gets_share_messages() {
        List<String> keys = newKeys(20);
        keys.forEach(key -> CachedCopies.setLasting(grid.kv(), key, "v"));
        List<String> many =
                Collections.nCopies(100, keys).stream().flatMap(List::stream).toList();

        // How many gets meet depends on the machine, so this is tried until most have.
        await().until(() ->
                messagesOf(() -> assertThat(getConcurrently(kv, many).values()).containsOnly(cached("v")))
                        < many.size() / 2);
    }

    @Test
    void gets_that_wait_for_their_clients_earlier_put_hold_up_no_other_get() throws Exception {
        String key = Partitions.newKey(client);
        String other = Partitions.neighbourOf(client, key);
        List.of(key, other).forEach(each -> CachedCopies.setLasting(grid.kv(), each, "old"));
        ResilientMap<String> unpaused = resilient.map("kv");
        try (HeldRow held = HeldRow.of(database, SHARD, key)) {
            var unused = client.getMap("kv").setAsync(key, "new");
            var slow = begin(unpaused, Collections.nCopies(3 * SharedGets.ALONE, key));

            assertThat(unpaused.get(other)).isEqualTo(cached("old"));
            assertThat(slow).noneMatch(CompletableFuture::isDone);
            held.letGo();
            assertThat(slow).allSatisfy(get -> assertThat(get.join()).isEqualTo(cached("new")));
        }
    }

    @Test
    void a_message_for_memory_only_is_answered_without_the_keys_that_would_need_a_load() {
        String key = Partitions.newKey(client);
        String absent = Partitions.neighbourOf(client, key);
        CachedCopies.setLasting(grid.kv(), key, "v");
        MemberReader reader = Objects.requireNonNull(MemberReader.of(client, "kv", null));
        UUID owner = ownerOf(key).getLocalEndpoint().getUuid();

        assertThat(reader.readMemory(owner, List.of(key, absent), Duration.ofMinutes(1))
                        .join())
                .map(Objects::nonNull)
                .containsExactly(true, false);
    }

    @Test
    void a_get_that_went_into_a_message_passes_the_lock_of_its_own_transaction_only() throws Exception {
        String key = Partitions.newKey(client);
        grid.kv().set(key, "old");
        ResilientMap<String> unpaused = resilient.map("kv");
        TransactionContext transaction = client.newTransactionContext(
                new TransactionOptions().setTransactionType(TransactionOptions.TransactionType.ONE_PHASE));
        transaction.beginTransaction();
        transaction.getMap("kv").getForUpdate(key);
        transaction.getMap("kv").set(key, "new");
        var ofOthers = Partitions.inBackground(() -> begin(unpaused, Collections.nCopies(SharedGets.ALONE, key)))
                .get();

        assertThat(unpaused.get(key)).isEqualTo(cached("old"));
        transaction.commitTransaction();
        assertThat(ofOthers).allSatisfy(get -> assertThat(get.join()).isEqualTo(cached("new")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ending", "plain"})
    void a_loaded_entry_ends_with_its_row(String map) {
        String key = Partitions.newKey(client);
        resilient.map(map).put(key, "v", Duration.ofHours(1));
        long end = Objects.requireNonNull(CachedCopies.view(client.getMap(map), key))
                .getExpirationTime();
        dropCopies(map);

        await().untilAsserted(() -> {
            assertThat(resilient.map(map).getAll(withCompany(key))).containsEntry(key, cached("v"));
            assertThat(CachedCopies.view(client.getMap(map), key))
                    .isNotNull()
                    .matches(view -> Math.abs(view.getExpirationTime() - end) < 60_000);
        });
    }

    @Test
    void answers_become_near_copies_and_the_clients_own_put_replaces_them() {
        ResilientMap<String> near = resilient.map("near");
        List<String> keys = stored("near", 50, key -> "old");
        await().until(() -> messagesOf(() -> near.getAll(keys)) == 0);

        near.put(keys.get(0), "new");

        assertThat(near.getAll(keys)).containsEntry(keys.get(0), cached("new"));
    }

    @Test
    void a_slow_partition_sends_only_its_own_key_to_the_shard_and_the_overlay_keeps_it_there() throws Exception {
        String key = Partitions.newKey(client);
        grid.kv().set(key, "old");
        List<String> keys = withCompany(key);
        try (ResilientGrid hasty = open("fallback: {cache-timeout: 2s, overlay: 1m}\n");
                HeldRow held = HeldRow.of(database, SHARD, key)) {
            var put = grid.kv().setAsync(key, "new").toCompletableFuture();
            Partitions.awaitOperations(ownerOf(key), key, 1);

            assertThat(hasty.map("kv").getAll(keys))
                    .allSatisfy((each, reading) -> assertThat(reading)
                            .isEqualTo(each.equals(key) ? new Reading<>("old", ServedBy.SHARD) : cached(null)));

            held.letGo();
            put.join();
            assertThat(hasty.map("kv").getAll(keys)).containsEntry(key, new Reading<>("new", ServedBy.SHARD));
        }
    }

    @Test
    void a_read_waits_for_the_put_that_its_client_has_sent_before() throws Exception {
        String key = Partitions.newKey(client);
        CachedCopies.setLasting(grid.kv(), key, "old");
        List<String> keys = withCompany(key);
        try (HeldRow held = HeldRow.of(database, SHARD, key)) {
            var unused = client.getMap("kv").setAsync(key, "new");
            var read = kv.getAllAsync(keys).toCompletableFuture();
            Partitions.awaitOperations(ownerOf(key), key, 2);
            held.letGo();

            assertThat(read.join()).containsEntry(key, cached("new"));
        }
    }

    /**
     * The processor belongs to another map, so nothing enters the queue of the map that it writes. It is not {@code HazelcastInstanceAware},
     * because such a processor would wait for a load of its own entry, and so delete only after the read has ended.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_row_that_was_loaded_before_a_delete_does_not_enter_memory(boolean byProcessor) throws Exception {
        String key = Partitions.newKey(client);
        HazelcastInstance owner = ownerOf(key);
        IMap<String, String> other = owner.getMap("near");
        CachedCopies.setLasting(other, key, "v");
        CompletableFuture<Void> loaded = new CompletableFuture<>();
        List<CompletionStage<?>> deletes = new ArrayList<>();
        var queries = grid.meters().summary("throughline.load.keys", "shard", SHARD);
        long before = queries.count();

        var read = loadAfter(key, () -> {
            Partitions.engine(owner)
                    .getOperationService()
                    .execute(new PartitionTask(Partitions.of(client, key), loaded::join));
            deletes.add(
                    byProcessor
                            ? other.submitToKey(key, entry -> {
                                owner.getMap("kv").delete(key);
                                return true;
                            })
                            : owner.getMap("kv").deleteAsync(key));
        });
        try {
            await().until(() -> queries.count() > before);
        } finally {
            loaded.complete(null);
        }
        deletes.get(0).toCompletableFuture().join();

        assertThat(read.join()).containsEntry(key, cached(null));
        assertThat(grid.kv().get(key)).isNull();
    }

    @Test
    void a_slow_load_of_the_stock_getAll_does_not_prolong_its_time_to_live() throws Exception {
        String key = Partitions.newKey(client);
        IMap<String, String> stock = client.getMap("kv");
        stock.set(key, "v");
        stock.evict(key);
        try (Connection holder = database.connect(SHARD);
                Statement lock = holder.createStatement()) {
            lock.execute("BEGIN; LOCK TABLE kv.entries");
            var read = Partitions.inBackground(() -> stock.getAll(Set.of(key)));
            await().until(() -> database.sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
            long loading = System.currentTimeMillis();
            // Hazelcast keeps whole seconds.
            await().until(() -> System.currentTimeMillis() > loading + 1_100);
            lock.execute("ROLLBACK");

            assertThat(read.get()).containsEntry(key, "v");
            EntryView<String, String> entry = CachedCopies.view(stock, key);
            assertThat(entry == null ? 0 : entry.getExpirationTime() - entry.getTtl())
                    .isLessThanOrEqualTo(loading);
        }
        await("a prompt load stays in memory")
                .until(() -> stock.getAll(Set.of(key)).containsKey(key) && CachedCopies.inMemory(stock, key));
    }

    @Test
    void a_row_that_was_loaded_before_an_eviction_does_not_enter_memory() throws Exception {
        String key = Partitions.newKey(client);
        HazelcastInstance owner = ownerOf(key);
        int partition = Partitions.of(client, key);
        CompletableFuture<Void> changed = new CompletableFuture<>();
        var queries = grid.meters().summary("throughline.load.keys", "shard", SHARD);
        long before = queries.count();

        var read = loadAfter(key, () -> {
            // The partition thread stands still, so it gets to the eviction before the loaded row.
            Partitions.engine(owner).getOperationService().execute(new PartitionTask(partition, changed::join));
            new Evictions(MemberInternals.of(owner)).evict("kv", key, partition);
        });
        try {
            await().until(() -> queries.count() > before);
            database.execute(SHARD, "UPDATE kv.entries SET value = 'new' WHERE key = '" + key + "'");
        } finally {
            changed.complete(null);
        }

        assertThat(read.join()).containsEntry(key, cached("new"));
        assertThat(grid.kv().get(key)).isEqualTo("new");
    }

    @Test
    void a_slow_load_holds_up_no_operation_and_does_not_prolong_its_time_to_live() throws Exception {
        String key = Partitions.newKey(client);
        AtomicLong loading = new AtomicLong();

        var read = loadAfter(key, () -> {
            loading.set(System.currentTimeMillis());
            Partitions.awaitOperations(ownerOf(key), key, 0);
            // Hazelcast keeps whole seconds.
            await().until(() -> System.currentTimeMillis() > loading.get() + 1_100);
        });

        assertThat(read.join()).containsEntry(key, cached("old"));
        EntryView<String, String> entry = CachedCopies.view(grid.kv(), key);
        assertThat(entry == null ? 0 : entry.getExpirationTime() - entry.getTtl())
                .isLessThanOrEqualTo(loading.get());
    }

    /** Begins a read of a key that is not in memory, whose query waits until the action has ended. */
    private CompletableFuture<Map<String, Reading<String>>> loadAfter(String key, Runnable action) throws Exception {
        String inMemory = Partitions.neighbourOf(client, key);
        CachedCopies.setLasting(grid.kv(), inMemory, "v");
        grid.kv().set(key, "old");
        grid.kv().evict(key);
        try (Connection holder = database.connect(SHARD);
                Statement lock = holder.createStatement()) {
            lock.execute("BEGIN; LOCK TABLE kv.entries");
            var read = kv.getAllAsync(List.of(key, inMemory)).toCompletableFuture();
            await().until(() -> database.sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
            action.run();
            return read;
        }
    }

    @Test
    void a_key_that_a_transaction_has_locked_waits_for_its_commit() {
        String key = Partitions.newKey(client);
        grid.kv().set(key, "old");
        // With two phases, the lock would block reads only during the commit.
        TransactionContext transaction = grid.member(0)
                .newTransactionContext(
                        new TransactionOptions().setTransactionType(TransactionOptions.TransactionType.ONE_PHASE));
        transaction.beginTransaction();
        transaction.getMap("kv").getForUpdate(key);
        transaction.getMap("kv").set(key, "new");

        var read = kv.getAllAsync(withCompany(key)).toCompletableFuture();
        Partitions.awaitOperations(ownerOf(key), key, 1);
        transaction.commitTransaction();

        assertThat(read.join()).containsEntry(key, cached("new"));
    }

    @Test
    void an_interceptor_sees_present_and_absent_keys() {
        List<String> keys = new ArrayList<>(stored("intercepted", 10, key -> "v"));
        keys.addAll(newKeys(10));
        grid.member(0).getMap("intercepted").addInterceptor(new Brackets());

        assertThat(resilient.map("intercepted").getAll(keys).values()).containsOnly(cached("[v]"), cached("[null]"));
        assertThat(getConcurrently(
                                resilient.map("intercepted"),
                                Collections.nCopies(5, keys).stream()
                                        .flatMap(List::stream)
                                        .toList())
                        .values())
                .containsOnly(cached("[v]"), cached("[null]"));
    }

    private static final class Brackets implements MapInterceptor {
        private static final long serialVersionUID = 1;

        @Override
        public Object interceptGet(Object value) {
            return "[" + value + "]";
        }

        @Override
        public void afterGet(Object value) {}

        @Override
        public Object interceptPut(Object old, Object value) {
            return value;
        }

        @Override
        public void afterPut(Object value) {}

        @Override
        public Object interceptRemove(Object value) {
            return value;
        }

        @Override
        public void afterRemove(Object value) {}
    }

    @Test
    void a_damaged_row_fails_with_its_code_and_its_neighbour_is_read() {
        String damaged = Partitions.newKey(client);
        String neighbour = Partitions.neighbourOf(client, damaged);
        grid.member(0).getMap("objects").setAll(Map.of(damaged, "v", neighbour, "v"));
        database.execute(SHARD, "UPDATE objects.entries SET value = 'x' WHERE key = '" + damaged + "'");
        dropCopies("objects");

        assertThat(resilient.map("objects").getEach(List.of(damaged, neighbour)))
                .containsEntry(neighbour, new Outcome<>(cached("v"), null))
                .hasEntrySatisfying(
                        damaged,
                        outcome -> assertThat(outcome.failure()).hasMessageContaining("[REFUSED ROW_DAMAGED]"));
    }

    @Test
    void values_beyond_the_size_of_an_answer_come_singly() {
        String large = "v".repeat(100_000);
        List<String> keys = stored("kv", 60, key -> large);

        assertThat(messagesOf(() -> assertThat(kv.getAll(keys).values()).containsOnly(cached(large))))
                .isGreaterThanOrEqualTo(40);
    }

    @Test
    void no_read_is_stale_while_keys_are_written_evicted_and_moved_to_a_member_without_the_speed_up() throws Exception {
        List<String> keys = stored("kv", 60, key -> "0");
        AtomicIntegerArray acknowledged = new AtomicIntegerArray(keys.size());
        AtomicBoolean running = new AtomicBoolean(true);
        var writer = Partitions.inBackground(() -> {
            for (int version = 1; running.get(); version++) {
                int index = version % keys.size();
                grid.kv().evict(keys.get(index));
                grid.kv().set(keys.get(index), Integer.toString(version));
                acknowledged.set(index, version);
            }
            return true;
        });
        var reader = Partitions.inBackground(() -> {
            for (int round = 0; running.get(); round++) {
                int[] before =
                        IntStream.range(0, keys.size()).map(acknowledged::get).toArray();
                (round % 2 == 0 ? kv.getAll(keys) : getConcurrently(kv, keys))
                        .forEach((key, reading) ->
                                assertThat(reading.value()).asInt().isGreaterThanOrEqualTo(before[keys.indexOf(key)]));
                Thread.sleep(1);
            }
            return true;
        });
        try {
            HazelcastInstance without = grid.join("speed-ups: {member-reads: false}\n");
            grid.awaitSafe();
            assertThat(without.getCluster().getLocalMember().getAttributes()).doesNotContainKey(ReadMessage.ATTRIBUTE);
            List<String> its = grid.keysOf(without, "absent-");
            assertThat(messagesOf(() -> assertThat(kv.getAll(its).values()).containsOnly(cached(null))))
                    .isGreaterThanOrEqualTo(its.size());
            var unused = grid.leave(without);
            grid.awaitSafe();
        } finally {
            running.set(false);
        }
        writer.get();
        reader.get();
        awaitFewMessages();
    }
}
