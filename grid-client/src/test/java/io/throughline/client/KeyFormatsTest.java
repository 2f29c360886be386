package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.member.SharedGrid;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The resilient map with keys that are not text. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyFormatsTest {

    private SharedGrid grid;
    private TestClient client;

    @BeforeAll
    void open(SharedGrid sharedGrid) {
        grid = sharedGrid;
        client = TestClient.of(grid, TestClient.PATIENT);
    }

    @AfterAll
    void close() {
        client.close();
    }

    @Test
    void long_keys() {
        check("longs", Long.class, number -> -3_000_000_000L * number);
    }

    @Test
    void integer_keys() {
        check("integers", Integer.class, number -> number - 10);
    }

    @Test
    void uuid_keys() {
        check("uuids", UUID.class, number -> new UUID(-number, number));
    }

    /** A direct write that went to another shard than the member's would not be found by the plain client. */
    private <K> void check(String name, Class<K> type, IntFunction<K> keyOf) {
        ResilientKeyedMap<K, String> map = client.grid().map(name, type);
        List<K> keys = IntStream.range(1, 20).mapToObj(keyOf).toList();
        K cached = keyOf.apply(0);

        await().until(() -> map.put(cached, "put") == ServedBy.CACHE);
        keys.forEach(key -> assertThat(map.putIfAbsent(key, "direct").applied()).isTrue());

        assertThat(grid.client().getMap(name).get(cached)).isEqualTo("put");
        keys.forEach(key -> assertThat(grid.client().getMap(name).get(key)).isEqualTo("direct"));
        assertThat(map.getAll(keys).values()).extracting(Reading::value).containsOnly("direct");
        assertThat(map.replace(cached, "put", "replaced").applied()).isTrue();
        assertThat(map.get(cached).value()).isEqualTo("replaced");
        map.remove(cached);
        assertThat(grid.client().getMap(name).get(cached)).isNull();
    }

    @Test
    void a_put_reaches_the_shard_while_the_owner_is_stalled() {
        try (TestClient impatient = TestClient.of(grid)) {
            ResilientKeyedMap<Long, String> map = impatient.grid().map("longs", Long.class);
            long key = 4_242;
            map.put(key, "before");
            int port = grid.client()
                    .getPartitionService()
                    .getPartition(key)
                    .getOwner()
                    .getAddress()
                    .getPort();
            grid.members().stream()
                    .filter(member -> member.address().endsWith(":" + port))
                    .forEach(member -> member.pause());
            try {
                assertThat(map.put(key, "after")).isEqualTo(ServedBy.SHARD);
                assertThat(map.get(key)).isEqualTo(new Reading<>("after", ServedBy.SHARD));
            } finally {
                grid.restore();
            }
            await().until(() -> "after".equals(grid.client().getMap("longs").get(key)));
        }
    }

    @Test
    void a_client_whose_file_names_another_width_than_the_table_has_is_refused() throws IOException {
        Path file = TestClient.settings(grid, "");
        Files.writeString(file, Files.readString(file).replace("key-format: long", "key-format: integer"));

        assertThatThrownBy(() -> ResilientGrid.open(client.hazelcast(), file))
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining("has column key of type bigint; expected key integer");
    }

    @Test
    void a_client_with_another_byte_order_is_refused() {
        ClientConfig config = new ClientConfig().setClusterName("none");
        config.getSerializationConfig().setByteOrder(ByteOrder.LITTLE_ENDIAN);
        config.getNetworkConfig().addAddress(grid.member(1).address());
        config.getConnectionStrategyConfig().setAsyncStart(true);
        HazelcastInstance littleEndian = HazelcastClient.newHazelcastClient(config);
        try {
            assertThatThrownBy(() -> ResilientGrid.open(littleEndian, TestClient.settings(grid, "")))
                    .isInstanceOf(GridConfigException.class)
                    .hasMessageContaining("little-endian");
        } finally {
            littleEndian.shutdown();
        }
    }

    @Test
    void a_map_cannot_be_opened_with_another_type_of_key() {
        assertThatThrownBy(() -> client.grid().map("longs"))
                .isInstanceOf(GridConfigException.class)
                .hasMessageContaining("its keys are Long and not String. Open it with map(\"longs\", Long.class).");
        assertThatThrownBy(() -> client.grid().map("longs", Integer.class)).isInstanceOf(GridConfigException.class);
    }
}
