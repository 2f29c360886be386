package io.throughline.mapstore.hazelcast.correction.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.proxy.ClientMapProxy;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.SimpleEntryView;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The keys and values here are already serialized, as another client would have sent them. Hazelcast passes those on unchanged. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InputCheckTest {

    private static final int STRING = -11;
    private static final int PYTHON_PICKLE = -120;

    private static final Map<String, BiConsumer<IMap<Object, Object>, Object>> CALLS_WITH_A_KEY = Map.of(
            "set", (kv, key) -> kv.set(key, "v"),
            "putIfAbsent", (kv, key) -> kv.putIfAbsent(key, "v"),
            "putAll", (kv, key) -> kv.putAll(Map.of(key, "v")),
            "delete", IMap::delete,
            "get", IMap::get,
            "containsKey", (kv, key) -> assertThat(kv.containsKey(key)).isFalse(),
            "getAll", (kv, key) -> kv.getAll(Set.of(key)),
            "executeOnKey", (kv, key) -> kv.executeOnKey(key, entry -> entry.setValue("v")),
            "executeOnKeys", (kv, key) -> kv.executeOnKeys(Set.of(key), entry -> entry.setValue("v")));

    private static final Map<String, BiConsumer<IMap<Object, Object>, Object>> CALLS_WITH_A_VALUE = Map.of(
            "set", (kv, value) -> kv.set("k", value),
            "put", (kv, value) -> kv.put("k", value),
            "putIfAbsent", (kv, value) -> kv.putIfAbsent("k", value),
            "putAll", (kv, value) -> kv.putAll(Map.of("k", value)));

    private EmbeddedGrid grid;
    private HazelcastInstance client;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1);
        client = grid.newClient();
    }

    @AfterAll
    void stop() {
        client.shutdown();
        grid.close();
    }

    @TestFactory
    Stream<DynamicTest> a_key_that_a_partitioning_strategy_has_sent_elsewhere_is_refused() {
        return each(
                CALLS_WITH_A_KEY,
                withStrategy("order-7@customer-7"),
                refusal -> assertThat(refusal)
                        .hasMessageContainingAll(
                                "[REFUSED KEY_INVALID]",
                                "'order-7@customer-7'",
                                "hazelcast.partitioning.strategy.class"));
    }

    @TestFactory
    Stream<DynamicTest> a_key_whose_bytes_are_not_utf8_is_refused() {
        return each(
                CALLS_WITH_A_KEY,
                serialized(STRING, (byte) 'k', (byte) 0xE4),
                refusal -> assertThat(refusal).hasMessageContainingAll("[REFUSED KEY_INVALID]", "not UTF-8"));
    }

    @TestFactory
    Stream<DynamicTest> a_key_that_members_cannot_deserialize_is_refused_with_a_code() {
        return each(
                CALLS_WITH_A_KEY,
                serialized(PYTHON_PICKLE, (byte) 1),
                refusal -> assertThat(refusal)
                        .isInstanceOf(HazelcastSerializationException.class)
                        .hasMessageContainingAll("[REFUSED KEY_TYPE]", "map 'kv'", "key-format"));
    }

    @TestFactory
    Stream<DynamicTest> a_value_that_members_cannot_deserialize_is_refused_with_a_code() {
        return each(
                CALLS_WITH_A_VALUE,
                serialized(PYTHON_PICKLE, (byte) 1),
                refusal -> assertThat(refusal)
                        .isInstanceOf(HazelcastSerializationException.class)
                        .hasMessageContainingAll(
                                "[REFUSED VALUE_TYPE]", "key 'k' in map 'kv'", "type -120", "value-format"));
    }

    @Test
    void a_strategy_that_leaves_a_key_in_its_partition_does_no_harm() {
        client.getMap("blobs").set(withStrategy("no at sign"), new byte[] {1});

        assertThat(grid.database().sum("SELECT count(*) FROM blobs.entries WHERE key = 'no at sign'"))
                .isOne();
    }

    @Test
    void a_transaction_whose_key_is_refused_leaves_it_unlocked() {
        Data key = withStrategy("order-8@customer-8");

        assertThatThrownBy(() -> client.executeTransaction(
                        transaction -> transaction.getMap("kv").put(key, "v")))
                .hasMessageContaining("[REFUSED KEY_INVALID]");
        assertThat(client.getMap("kv").isLocked(key)).isFalse();
    }

    private Stream<DynamicTest> each(
            Map<String, BiConsumer<IMap<Object, Object>, Object>> calls, Data input, Consumer<Throwable> expected) {
        return calls.entrySet().stream()
                .map(call -> DynamicTest.dynamicTest(call.getKey(), () -> {
                    assertThatThrownBy(() -> call.getValue().accept(client.getMap("kv"), input))
                            .isInstanceOf(HazelcastException.class)
                            .satisfies(expected);
                    assertThat(grid.database().sum("SELECT count(*) FROM kv.entries"))
                            .isZero();
                    assertThat(grid.kv().size()).isZero();
                }));
    }

    private Data withStrategy(String key) {
        return ((InternalSerializationService) Partitions.engine(grid.member(0)).getSerializationService())
                .toData(key, StringPartitioningStrategy.INSTANCE);
    }

    private static Data serialized(int type, byte... bytes) {
        int noPartitionHash = 0;
        return new HeapData(ByteBuffer.allocate(3 * Integer.BYTES + bytes.length)
                .putInt(noPartitionHash)
                .putInt(type)
                .putInt(bytes.length)
                .put(bytes)
                .array());
    }

    @Test
    void a_put_with_metadata_is_refused_because_it_would_not_be_stored() {
        ClientMapProxy<String, String> kv = (ClientMapProxy<String, String>) client.<String, String>getMap("kv");

        assertThatThrownBy(() -> kv.putAllWithMetadataAsync(List.of(new SimpleEntryView<>("merged", "v")))
                        .join())
                .hasMessageContainingAll("'kv'", "Use putAll");
        assertThat(kv.get("merged")).isNull();
    }
}
