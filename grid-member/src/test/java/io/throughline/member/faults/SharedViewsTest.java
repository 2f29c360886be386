package io.throughline.member.faults;

import static io.throughline.localpostgres.patience.Patience.BEYOND_PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.client.impl.spi.impl.listener.ClientClusterViewListenerService.ClusterViewListenerHandler;
import com.hazelcast.client.properties.ClientProperty;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.localmembers.MemberProcess;
import io.throughline.member.SharedGrid;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
@Tag("faults")
class SharedViewsTest {

    /** The client's heartbeat never times out, and the member is not ended, so only the other members can tell the client. */
    @Test
    void a_stock_client_learns_that_its_first_member_was_replaced_while_that_one_is_frozen(SharedGrid grid)
            throws Exception {
        String key = grid.freshKey();
        grid.client().getMap("kv").set(key, "before");
        MemberProcess first = await().ignoreExceptions().until(() -> grid.ownerOf(key), MemberProcess::isAlive);
        ClientConfig config = grid.clientConfig();
        config.setProperty(ClientProperty.HEARTBEAT_TIMEOUT.getName(), Long.toString(BEYOND_PATIENCE.toMillis()));
        config.getNetworkConfig().setAddresses(List.of(first.address()));
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        try {
            IMap<String, String> kv = client.getMap("kv");
            await("the client has asked a second member").until(() -> countAskedMembers(client) > 1);

            first.pause();

            await("the client knows the new owner").until(() -> {
                Member owner = client.getPartitionService().getPartition(key).getOwner();
                return owner != null
                        && !first.address().endsWith(":" + owner.getAddress().getPort());
            });
            assertThat(first.isAlive()).isTrue();
            assertThat(resultOf(kv.getAsync(key).toCompletableFuture())).isEqualTo("before");
        } finally {
            first.kill();
            client.shutdown();
        }
    }

    private static long countAskedMembers(HazelcastInstance client) {
        return ((HazelcastClientProxy) client)
                .client.getConnectionManager().getActiveConnections().stream()
                        .filter(connection -> connection.getEventHandlers().values().stream()
                                .anyMatch(ClusterViewListenerHandler.class::isInstance))
                        .count();
    }
}
