package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static io.throughline.mapstore.fixture.Shop.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.PartitionService;
import io.throughline.localmembers.TcpProxy.Direction;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A duplicate in a unique index is reported as that, whichever way the write takes. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("gate")
class KeptRefusalTest {

    private static final HazelcastJsonValue TAKEN = json("{'email':'taken'}");

    private GridDatabase database;
    private EmbeddedGrid grid;

    @BeforeAll
    void start(GridDatabase given) {
        database = given;
        Shop.create(database, """
                CREATE TABLE users (id bigint PRIMARY KEY, email text UNIQUE);
                INSERT INTO users VALUES (0, 'taken'), (1, 'own')""");
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + Shop.map("users"));
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @Test
    void every_conditional_write_names_the_duplicate() {
        IMap<Long, HazelcastJsonValue> stock = grid.member(0).getMap("users");
        HazelcastJsonValue own = Objects.requireNonNull(stock.get(1L));
        assertDuplicate(() -> stock.putIfAbsent(2L, TAKEN));
        assertDuplicate(() -> stock.replace(1L, own, TAKEN));
        try (ResilientGrid resilient = open(grid.member(0), database.hosts(), TestClient.PATIENT)) {
            ResilientKeyedMap<Long, HazelcastJsonValue> users = resilient.map("users", Long.class);
            assertDuplicate(() -> users.putIfAbsent(2L, TAKEN));
            assertDuplicate(() -> users.replace(1L, own, TAKEN));
            assertDuplicate(() -> users.putAllDirect(Map.of(2L, TAKEN, 3L, TAKEN)));
        }
    }

    @Test
    void a_fallback_that_cannot_reach_the_shard_keeps_the_members_refusal() throws Exception {
        int port = database.shards().shard(Shop.SHARD).primary().port();
        try (FaultProxy toShard = FaultProxy.to(() -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                FaultProxy toMember = FaultProxy.to(grid.member(0).getCluster().getLocalMember()::getSocketAddress)) {
            ClientConfig config =
                    new ClientConfig().setClusterName(grid.member(0).getConfig().getClusterName());
            config.getNetworkConfig()
                    .addAddress(toMember.address())
                    .getClusterRoutingConfig()
                    .setRoutingMode(RoutingMode.SINGLE_MEMBER);
            HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
            Map<String, List<String>> hosts = new HashMap<>(database.hosts());
            hosts.put(Shop.SHARD, List.of(toShard.address()));
            try (ResilientGrid resilient = open(client, hosts, "fallback: {cache-timeout: 3s, direct-timeout: 6s}\n")) {
                ResilientKeyedMap<Long, HazelcastJsonValue> users = resilient.map("users", Long.class);
                users.put(9L, json("{'email':'warm'}"));
                toShard.refuseNew(true);
                toShard.holdToServer().closeClients();
                toMember.stallAfter(Direction.TO_CLIENT, 0);

                var alone = users.putAsync(4L, TAKEN).toCompletableFuture();
                var both = users.putEachAsync(Map.of(5L, TAKEN, neighbourOf(5L), TAKEN))
                        .toCompletableFuture();
                var mixed = users.putEachAsync(Map.of(6L, TAKEN, neighbourOf(6L), json("{'email':'free'}")))
                        .toCompletableFuture();
                TimeUnit.MILLISECONDS.sleep(3_500); // The fallbacks begin.
                toMember.resume();

                assertDuplicate(alone::join);
                resultOf(both).forEach((key, outcome) -> {
                    assertDuplicate(outcome::orThrow);
                    assertThat(outcome.failure()).hasMessageContaining("put of key '" + key + "'");
                });
                assertThat(resultOf(mixed).values())
                        .allSatisfy(outcome -> assertThat(outcome.failure())
                                .hasMessageContainingAll("[UNKNOWN CALL_INCOMPLETE]", "Not stored: '6'", "23505"));
            } finally {
                client.shutdown();
            }
        }
    }

    private long neighbourOf(long key) {
        PartitionService partitions = grid.member(0).getPartitionService();
        int partition = partitions.getPartition(key).getPartitionId();
        return LongStream.iterate(key + 1, other -> other + 1)
                .filter(other -> partitions.getPartition(other).getPartitionId() == partition)
                .findFirst()
                .orElseThrow();
    }

    private ResilientGrid open(HazelcastInstance hazelcast, Map<String, List<String>> hosts, String fallback) {
        return ResilientGrid.open(
                hazelcast, database.settings(fallback + database.yaml(hosts) + database.maps() + Shop.map("users")));
    }

    private static void assertDuplicate(ThrowingCallable write) {
        assertThatThrownBy(write).hasMessageContainingAll("[REFUSED DATABASE_REFUSED]", "23505");
    }
}
