package io.throughline.mapstore.feature.heap;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapTryRemoveCodec;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.internal.nio.ConnectionType;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import io.throughline.mapstore.hazelcast.speedup.BurstClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class KeepAliveTest {

    @Test
    void a_go_client_gets_no_fragment_where_python_and_java_clients_get_one(GridDatabase database) throws IOException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1);
                BurstClient go = connect(grid.member(0), ConnectionType.GO_CLIENT);
                BurstClient java = connect(grid.member(0), ConnectionType.JAVA_CLIENT);
                BurstClient python = connect(grid.member(0), ConnectionType.PYTHON_CLIENT)) {
            grid.kv().lock("key");

            await().pollDelay(Duration.ofSeconds(2))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> {
                        var ofJava = Partitions.inBackground(() -> waitForLock(java, grid.member(0)));
                        var ofGo = Partitions.inBackground(() -> waitForLock(go, grid.member(0)));
                        waitForLock(python, grid.member(0));
                        ofJava.get();
                        ofGo.get();
                        return python.fragments() > 0 && java.fragments() > 0;
                    });

            assertThat(go.fragments()).isZero();
        }
    }

    private static BurstClient connect(HazelcastInstance member, String type) throws IOException {
        return new BurstClient(member, member.getConfig().getClusterName(), type);
    }

    private static List<ClientMessage> waitForLock(BurstClient client, HazelcastInstance member) throws IOException {
        return client.ask(List.of(
                MapTryRemoveCodec.encodeRequest("kv", Partitions.engine(member).toData("key"), 1, 3_000)
                        .setPartitionId(Partitions.of(member, "key"))));
    }

    @Test
    void a_client_whose_calls_all_wait_keeps_its_connection(GridDatabase database) {
        callALockedKey(database, BEYOND_PATIENCE, Duration.ofSeconds(5));
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void fragments_arrive_within_the_shipped_heartbeat_timeout(GridDatabase database) {
        callALockedKey(database, Duration.ofSeconds(8), Duration.ofSeconds(9));
    }

    /** Calls until the client has heard from the member after the given time. A fragment is due every 3 s. */
    private static void callALockedKey(GridDatabase database, Duration heartbeatTimeout, Duration time) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            HazelcastInstance client = grid.newClient(config -> {
                config.setProperty("hazelcast.client.heartbeat.interval", "1000")
                        .setProperty("hazelcast.client.heartbeat.timeout", Long.toString(heartbeatTimeout.toMillis()));
                config.getMetricsConfig().setEnabled(false); // The member would answer those every 5 s.
            });
            try {
                IMap<String, String> kv = client.getMap("kv");
                List<LifecycleEvent> events = new CopyOnWriteArrayList<>();
                client.getLifecycleService().addLifecycleListener(events::add);
                grid.kv().lock("key");

                List<CompletableFuture<Void>> puts = new ArrayList<>();
                var connection = ((HazelcastClientProxy) client)
                        .client
                        .getConnectionManager()
                        .getRandomConnection();
                long end = System.currentTimeMillis() + time.toMillis();
                await().pollInSameThread().pollInterval(Duration.ofMillis(200)).until(() -> {
                    puts.add(kv.setAsync("key", "value").toCompletableFuture());
                    return connection.lastReadTimeMillis() > end || !connection.isAlive();
                });
                assertThat(puts).noneMatch(CompletableFuture::isDone);
                grid.kv().unlock("key");

                puts.forEach(CompletableFuture::join);
                assertThat(events).isEmpty();
            } finally {
                client.shutdown();
            }
        }
    }
}
