package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.Offloadable;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionOptions;
import com.hazelcast.transaction.TransactionOptions.TransactionType;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A processor that has read its value waits at a gate, while its record store is replaced. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperationQueuesTest {

    private static final String MAPS = """
              kept: {value-format: text, outside-writes: seen-at-once, keep-for: 1h}
              expiring: {value-format: text, entry-ttl: row}
            partitions: 2
            """;

    private record Gate(CompletableFuture<Boolean> reached, CompletableFuture<Boolean> opened) {}

    /** Processors may be copied, so they find their gates here. */
    private static final Map<String, Gate> GATES = new ConcurrentHashMap<>();

    private record Append(String letter) implements EntryProcessor<String, String, String>, Offloadable {

        @Override
        public String process(Map.Entry<String, String> entry) {
            gate(letter).reached().complete(true);
            gate(letter).opened().join();
            entry.setValue(entry.getValue() + letter);
            return entry.getValue();
        }

        @Override
        public String getExecutorName() {
            return OFFLOADABLE_EXECUTOR;
        }
    }

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private String key;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + MAPS);
        member = grid.member(0);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @BeforeEach
    void newKey() {
        GATES.clear();
        key = UUID.randomUUID().toString();
    }

    @AfterEach
    void openAllGates() {
        GATES.keySet().forEach(OperationQueuesTest::open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "kept", "expiring"})
    void operations_keep_their_order_across_a_destroy(String name) throws Exception {
        IMap<String, String> map = member.getMap(name);
        map.set(key, "");
        Future<String> first = appendAtGate(map, "a");
        Future<?> destroy = arrive(name, "MapPartitionDestroyOperation", map::destroy);
        Future<?> evictAll = arrive(name, "Copies", map::evictAll);
        Future<String> behindDestroy = append(map, "b");
        open("a");
        resultOf(gate("b").reached());
        resultOf(destroy);

        open("c");
        Future<String> afterDestroy = append(map, "c");
        Future<?> replace = arrive(name, "ReplaceIfSameOperation", () -> map.replace(key, "abc", "abcd"));
        open("b");

        assertThat(resultOf(first)).isEqualTo("a");
        assertThat(resultOf(behindDestroy)).isEqualTo("ab");
        assertThat(resultOf(afterDestroy)).isEqualTo("abc");
        resultOf(evictAll);
        resultOf(replace);
        assertThat(row(map)).isEqualTo("abcd");
    }

    @Test
    void destroy_releases_plain_locks_and_keeps_those_of_transactions() throws Exception {
        IMap<String, String> map = member.getMap("kv");
        String neighbour = Partitions.neighbourOf(member, key);
        map.set(key, "");
        map.lock(neighbour);
        TransactionContext transaction =
                member.newTransactionContext(new TransactionOptions().setTransactionType(TransactionType.ONE_PHASE));
        transaction.beginTransaction();
        transaction.getMap("kv").set(key, transaction.getMap("kv").getForUpdate(key) + "t");

        map.destroy();
        member.getMap("kv").set(UUID.randomUUID().toString(), "creates the map again");
        member.getMap("kv").destroy();

        assertThat(map.isLocked(neighbour)).isFalse();
        assertThat(Partitions.inBackground(() -> map.tryPut(key, "lost", 0, SECONDS))
                        .get())
                .isFalse();
        transaction.commitTransaction();
        assertThat(map.isLocked(key)).isFalse();
        assertThat(row(map)).isEqualTo("t");
    }

    @Test
    void a_processor_begins_again_if_its_partition_was_away_meanwhile() throws Exception {
        IMap<String, String> map = member.getMap("kv");
        map.set(key, "");
        Future<String> slow = appendAtGate(map, "a");
        HazelcastInstance other = grid.join();
        member.getCluster().demoteLocalDataMember();
        other.getMap("kv").set(key, "b");
        member.getCluster().promoteLocalLiteMember();
        grid.shutDown(other);

        open("a");

        assertThat(resultOf(slow)).isEqualTo("ba");
        assertThat(row(map)).isEqualTo("ba");
    }

    private static Gate gate(String letter) {
        return GATES.computeIfAbsent(letter, unused -> new Gate(new CompletableFuture<>(), new CompletableFuture<>()));
    }

    private static void open(String letter) {
        gate(letter).opened().complete(true);
    }

    private Future<String> append(IMap<String, String> map, String letter) {
        return map.submitToKey(key, new Append(letter)).toCompletableFuture();
    }

    private Future<String> appendAtGate(IMap<String, String> map, String letter) throws Exception {
        Future<String> answer = append(map, letter);
        resultOf(gate(letter).reached());
        return answer;
    }

    /** Starts a call, and returns when it has ended or its operation waits in the key's partition. */
    private Future<?> arrive(String map, String operation, Runnable call) {
        Future<?> answer = Partitions.inBackground(Executors.callable(call));
        MapServiceContext maps = Partitions.engine(member)
                .<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext();
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> answer.isDone()
                        || Partitions.onPartitionThread(
                                member,
                                key,
                                kv -> ((GridRecordStore) maps.getRecordStore(kv.getPartitionId(), map))
                                        .getOffloadedOperations().stream()
                                                .anyMatch(queued -> queued.getClass()
                                                        .getSimpleName()
                                                        .equals(operation))));
        return answer;
    }

    private String row(IMap<String, String> map) {
        map.evict(key);
        return Objects.requireNonNull(map.get(key));
    }
}
