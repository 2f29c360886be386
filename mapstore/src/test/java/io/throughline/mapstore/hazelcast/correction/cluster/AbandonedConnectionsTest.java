package io.throughline.mapstore.hazelcast.correction.cluster;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.impl.protocol.codec.ClientPingCodec;
import com.hazelcast.client.impl.protocol.codec.MapSetCodec;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.nio.ConnectionType;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.properties.ClusterProperty;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.speedup.BurstClient;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The member cannot tell a connection that stays open here from one that a proxy keeps open after the client has given it up. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AbandonedConnectionsTest {

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private NodeEngineImpl engine;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1);
        member = grid.member(0);
        engine = Partitions.engine(member);
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @Test
    void a_late_write_does_not_overwrite_one_of_the_next_connection() throws IOException {
        UUID client = UUID.randomUUID();
        try (BurstClient old = logIn(client);
                BurstClient stranger = logIn(UUID.randomUUID());
                BurstClient next = logIn(client)) {
            set(next, "order", "paid");

            assertThatThrownBy(() -> set(old, "order", "open")).isInstanceOf(IOException.class);
            assertThat(grid.kv().get("order")).isEqualTo("paid");
            set(stranger, "other", "still connected");
        }
    }

    @Test
    void a_late_or_second_login_closes_nothing() throws IOException {
        UUID client = UUID.randomUUID();
        try (BurstClient used = logIn(client)) {
            set(used, "login", "first");
            logIn(client).close();
            set(used, "login", "second");

            assertThat(grid.kv().get("login")).isEqualTo("second");
        }
    }

    @Test
    void a_write_that_was_read_and_has_not_begun_is_dropped() throws Exception {
        UUID client = UUID.randomUUID();
        CompletableFuture<Boolean> occupied = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        try (BurstClient old = logIn(client)) {
            set(old, "queued", "new");
            var unused = Partitions.inBackground(() -> Partitions.onPartitionThread(member, "queued", records -> {
                occupied.complete(true);
                return release.join();
            }));
            resultOf(occupied);
            Future<Boolean> late = Partitions.inBackground(() -> set(old, "queued", "open"));
            await().until(() ->
                    engine.getOperationService().getOperationExecutor().getQueueSize() > 0);
            try (BurstClient next = logIn(client)) {
                next.ask(List.of(ClientPingCodec.encodeRequest()));
            }
            release.complete(true);

            assertThatThrownBy(() -> resultOf(late)).hasCauseInstanceOf(IOException.class);
            assertThat(grid.kv().put("queued", "paid")).isEqualTo("new");
        } finally {
            release.complete(true);
        }
    }

    @Test
    void a_silent_client_is_given_half_a_minute() {
        assertThat(engine.getProperties().getSeconds(ClusterProperty.CLIENT_HEARTBEAT_TIMEOUT_SECONDS))
                .isEqualTo(30);
    }

    private BurstClient logIn(UUID client) throws IOException {
        return new BurstClient(member, member.getConfig().getClusterName(), ConnectionType.JAVA_CLIENT, client);
    }

    private boolean set(BurstClient client, String key, String value) throws IOException {
        return client.ask(List.of(MapSetCodec.encodeRequest("kv", engine.toData(key), engine.toData(value), 1, -1)
                                .setPartitionId(Partitions.of(member, key))))
                        .get(0)
                        .getMessageType()
                == MapSetCodec.RESPONSE_MESSAGE_TYPE;
    }
}
