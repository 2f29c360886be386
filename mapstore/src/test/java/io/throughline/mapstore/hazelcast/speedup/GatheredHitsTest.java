package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetAllCodec;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.client.impl.protocol.codec.builtin.ErrorsCodec;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapInterceptor;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionException;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionOptions;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class GatheredHitsTest {

    private static final int READS = 100;

    private EmbeddedGrid grid;
    private HazelcastInstance owner;
    private HazelcastInstance client;
    private IMap<String, String> kv;
    private String key;
    private String neighbour;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(
                database,
                3,
                yaml -> yaml,
                config -> config.getSerializationConfig()
                        .setJavaSerializationFilterConfig(
                                new JavaSerializationFilterConfig().setDefaultsDisabled(true)));
        owner = grid.member(0);
        grid.kv().get("assigns the partitions");
        grid.awaitSafe();
        client = grid.newClient(
                config -> config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false));
        kv = client.getMap("kv");
    }

    @BeforeEach
    void put() {
        key = grid.keysOn(owner, SHARD, UUID.randomUUID().toString(), 1).get(0);
        neighbour = Partitions.neighbourOf(owner, key);
        CachedCopies.setLasting(kv, key, "first");
        CachedCopies.setLasting(kv, neighbour, "next");
    }

    @AfterAll
    void end() {
        client.shutdown();
        grid.close();
    }

    @Test
    void hits_take_no_operation_and_are_counted() {
        long operations = Partitions.operationsRun(owner, key);
        long gets = grid.kv().getLocalMapStats().getGetOperationCount();
        long hits = grid.kv().getLocalMapStats().getHits();
        double fromMemory = getsFromMemory();

        for (int read = 0; read < READS; read++) {
            assertThat(kv.get(key)).isEqualTo("first");
            assertThat(kv.getAll(Set.of(key, neighbour))).isEqualTo(Map.of(key, "first", neighbour, "next"));
        }

        assertThat(Partitions.operationsRun(owner, key) - operations).isLessThan(READS);
        assertThat(grid.kv().getLocalMapStats().getGetOperationCount() - gets).isEqualTo(3 * READS);
        assertThat(grid.kv().getLocalMapStats().getHits() - hits).isEqualTo(3 * READS);
        assertThat(getsFromMemory() - fromMemory).isEqualTo(READS);
        await().until(() -> grid.meters().get("throughline.heap.held").tag("by", "requests").gauges().stream()
                .allMatch(held -> held.value() == 0));
    }

    private double getsFromMemory() {
        return grid.meters().get("throughline.gets").tag("from", "memory").counters().stream()
                .mapToDouble(counter -> counter.count())
                .sum();
    }

    @Test
    void a_miss_brings_its_row_into_memory_and_is_counted_once() {
        List.of(key, neighbour).forEach(kv::evict);
        String absent = Partitions.neighbourOf(owner, key);
        long gets = grid.kv().getLocalMapStats().getGetOperationCount();

        assertThat(kv.getAll(Set.of(neighbour, absent))).isEqualTo(Map.of(neighbour, "next"));
        assertThat(kv.get(absent)).isNull();
        assertThat(kv.get(key)).isEqualTo("first");

        assertThat(Partitions.inMemory(owner, key)).isEqualTo("first");
        assertThat(grid.kv().getLocalMapStats().getGetOperationCount() - gets).isEqualTo(4);
    }

    @Test
    void a_miss_does_not_see_the_write_that_follows_it() throws IOException {
        kv.evict(key);
        ClientMessage set = to(key, MapSetCodec.encodeRequest("kv", data(key), data("second"), 1, -1));

        assertThat(ask(owner, List.of(get(key), set, get(key)))).containsExactly("first", "set", "second");
    }

    @Test
    void a_slow_miss_is_loaded_once_and_needs_no_operation() throws Exception {
        kv.evict(key);
        double before = keysLoaded();
        Future<String> get;
        try (Connection psql = grid.database().connect(SHARD);
                Statement statement = psql.createStatement()) {
            statement.execute("BEGIN; LOCK TABLE kv.entries");
            get = kv.getAsync(key).toCompletableFuture();
            await().until(() -> grid.database().sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
            await().during(Duration.ofSeconds(1))
                    .until(() -> Partitions.onPartitionThread(
                            owner, key, store -> store.getOffloadedOperations().isEmpty()));
        }

        assertThat(resultOf(get)).isEqualTo("first");
        assertThat(keysLoaded() - before).isOne();
    }

    private double keysLoaded() {
        return grid.meters().get("throughline.load.keys").summaries().stream()
                .mapToDouble(keys -> keys.totalAmount())
                .sum();
    }

    @Test
    void a_getAll_with_one_miss_loads_it() {
        kv.evict(neighbour);
        assertThat(kv.getAll(Set.of(key, neighbour))).isEqualTo(Map.of(key, "first", neighbour, "next"));
    }

    @Test
    void a_getAll_passes_the_store_of_another_key_but_not_of_its_own() throws Exception {
        try (HeldRow held = HeldRow.of(grid.database(), SHARD, key)) {
            Future<?> set = kv.setAsync(key, "second").toCompletableFuture();
            Future<Map<String, String>> both = Partitions.inBackground(() -> kv.getAll(Set.of(key, neighbour)));
            Partitions.awaitOperations(owner, key, 2);

            assertThat(kv.getAll(Set.of(neighbour))).containsValue("next");
            assertThat(set).isNotDone();
            held.letGo();
            assertThat(resultOf(both)).containsEntry(key, "second");
        }
    }

    /** Half of the keys begin as misses. The last burst has only reads, and more than fit into one task. */
    @Test
    void each_read_of_a_burst_sees_exactly_the_writes_before_it() throws IOException {
        Random random = new Random(1);
        List<String> keys = grid.keysOn(owner, SHARD, "burst-", 8);
        Map<String, String> model = new HashMap<>();
        keys.forEach(each -> model.put(each, "first"));
        kv.putAll(model);
        for (int percentOfWrites : List.of(10, 10, 3, 3, 0)) {
            keys.subList(0, 4).forEach(kv::evict);
            List<ClientMessage> requests = new ArrayList<>();
            List<String> expected = new ArrayList<>();
            while (requests.size() < 300) {
                String chosen = keys.get(random.nextInt(keys.size()));
                if (random.nextInt(100) < percentOfWrites) {
                    String value = "value " + random.nextInt();
                    model.put(chosen, value);
                    requests.add(to(chosen, MapSetCodec.encodeRequest("kv", data(chosen), data(value), 1, -1)));
                    expected.add("set");
                } else {
                    requests.add(random.nextBoolean() ? get(chosen) : getAll(chosen));
                    expected.add(model.get(chosen));
                }
            }
            assertThat(ask(owner, requests)).isEqualTo(expected);
        }
    }

    @Test
    void odd_requests_get_the_answers_of_hazelcast_and_spare_the_others() throws IOException {
        ClientMessage withoutMap = get(key);
        withoutMap.getStartFrame().next = null;
        ClientMessage ofNoPartition = get(key).setPartitionId(-1);

        assertThat(ask(owner, List.of(get(key), withoutMap, getAll(key, key), ofNoPartition, get(neighbour))))
                .containsExactly("first", "error", "first", "error", "next");
    }

    @Test
    void a_client_whose_login_failed_reads_nothing() throws IOException {
        List<String> answers;
        try (BurstClient stranger = new BurstClient(owner, "another cluster")) {
            answers = texts(stranger.ask(List.of(get(key))));
        } catch (EOFException | SocketException closedBeforeItsError) {
            answers = List.of("error");
        }
        assertThat(answers).containsExactly("error");
    }

    @Test
    void a_backup_asks_the_owner() throws IOException {
        Partitions.expire(owner, key);
        grid.database().execute(SHARD, "UPDATE kv.entries SET value = 'by SQL' WHERE key = '" + key + "'");
        assertThat(Partitions.inMemory(grid.member(1), key)).isEqualTo("first");

        assertThat(ask(grid.member(1), List.of(get(key), getAll(key)))).containsExactly("by SQL", "by SQL");
    }

    @Test
    void a_get_waits_for_the_one_phase_transaction_that_has_locked_its_key() throws Exception {
        TransactionContext transaction = owner.newTransactionContext(
                new TransactionOptions().setTransactionType(TransactionOptions.TransactionType.ONE_PHASE));
        transaction.beginTransaction();
        transaction.getMap("kv").getForUpdate(key);
        transaction.getMap("kv").set(key, "committed");
        Future<String> get = kv.getAsync(key).toCompletableFuture();
        assertThat(kv.get(neighbour)).isEqualTo("next");
        transaction.commitTransaction();

        assertThat(resultOf(get)).isEqualTo("committed");
    }

    @Test
    void an_interceptor_sees_each_hit() {
        String interceptor = kv.addInterceptor(new Brackets());
        try {
            assertThat(kv.get(key)).isEqualTo("(first)");
            assertThat(kv.getAll(Set.of(key))).containsValue("(first)");
        } finally {
            kv.removeInterceptor(interceptor);
        }
    }

    private static final class Brackets implements MapInterceptor {
        @Override
        public Object interceptGet(Object value) {
            return "(" + value + ")";
        }

        @Override
        public Object interceptPut(Object oldValue, Object newValue) {
            return newValue;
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

    @Test
    void a_map_that_is_out_of_service_answers_no_hit() {
        refuseWhile(() -> new IllegalStateException("out of service"));
        try {
            assertThatThrownBy(() -> kv.get(key)).hasMessageContaining("out of service");
            assertThatThrownBy(() -> kv.getAll(Set.of(key))).hasMessageContaining("out of service");
        } finally {
            refuseWhile(() -> null);
        }
    }

    private void refuseWhile(Supplier<RuntimeException> outage) {
        Partitions.onPartitionThread(owner, key, records -> {
            ((GridRecordStore) records).refuseWhile(outage);
            return records;
        });
    }

    @Test
    void an_expired_entry_that_is_still_in_memory_is_no_hit() {
        grid.database().execute(SHARD, "UPDATE kv.entries SET value = 'by SQL' WHERE key = '" + key + "'");
        Partitions.onPartitionThread(
                owner,
                key,
                records -> records.getExpirySystem()
                        .getExpiryMetadata(data(key))
                        .setExpirationTime(System.currentTimeMillis() - 2_000));

        assertThat(kv.get(key)).isEqualTo("by SQL");
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void reads_see_the_last_write_while_partitions_move() throws Exception {
        Future<?> moves = Partitions.inBackground(() -> {
            grid.member(2).getCluster().demoteLocalDataMember();
            return null;
        });
        Set<String> keys =
                IntStream.range(0, 30).mapToObj(number -> "moving-" + number).collect(Collectors.toSet());
        boolean last = false;
        for (int round = 0; !last; round++) {
            last = moves.isDone();
            String value = "round " + round;
            Map<String, String> entries = keys.stream().collect(Collectors.toMap(each -> each, each -> value));
            kv.putAll(entries);
            assertThat(kv.getAll(keys)).isEqualTo(entries);
            assertThat(keys.stream().map(kv::get)).containsOnly(value);
        }
        moves.get();
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void a_member_without_its_majority_answers_no_hit() {
        grid.kill(grid.member(2));
        grid.kill(grid.member(1));
        await().untilAsserted(() ->
                assertThatThrownBy(() -> grid.kv().get(key)).isInstanceOf(SplitBrainProtectionException.class));

        assertThat(Partitions.inMemory(owner, key)).isEqualTo("first");
        assertThatThrownBy(() -> kv.get(key)).isInstanceOf(SplitBrainProtectionException.class);
        assertThatThrownBy(() -> kv.getAll(Set.of(key))).isInstanceOf(SplitBrainProtectionException.class);
    }

    private ClientMessage get(String wanted) {
        return to(wanted, MapGetCodec.encodeRequest("kv", data(wanted), 1));
    }

    private ClientMessage getAll(String... keys) {
        return to(
                keys[0],
                MapGetAllCodec.encodeRequest(
                        "kv", Stream.of(keys).map(this::data).toList()));
    }

    private ClientMessage to(String ofPartition, ClientMessage request) {
        return request.setPartitionId(Partitions.of(owner, ofPartition));
    }

    private Data data(String text) {
        return Partitions.engine(owner).toData(text);
    }

    private String text(Data data) {
        return Partitions.engine(owner).toObject(data);
    }

    private List<String> ask(HazelcastInstance member, List<ClientMessage> requests) throws IOException {
        try (BurstClient burst = new BurstClient(member, member.getConfig().getClusterName())) {
            return texts(burst.ask(requests));
        }
    }

    private List<String> texts(List<ClientMessage> answers) {
        return answers.stream()
                .map(answer -> switch (answer.getMessageType()) {
                    case MapGetCodec.RESPONSE_MESSAGE_TYPE -> text(MapGetCodec.decodeResponse(answer));
                    case MapGetAllCodec.RESPONSE_MESSAGE_TYPE ->
                        MapGetAllCodec.decodeResponse(answer).stream()
                                .map(entry -> text(entry.getValue()))
                                .collect(Collectors.joining(", "));
                    case MapSetCodec.RESPONSE_MESSAGE_TYPE -> "set";
                    case ErrorsCodec.EXCEPTION_MESSAGE_TYPE -> "error";
                    default -> answer.toString();
                })
                .toList();
    }
}
