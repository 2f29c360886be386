package io.throughline.mapstore.hazelcast.hook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.hook.ClientMessages.Stage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ClientMessagesTest {

    @Test
    void links_see_a_message_in_the_order_of_their_stages() throws ReflectiveOperationException {
        Config config = new Config().setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        try {
            ClientMessages messages =
                    Hooks.of(MemberInternals.of(member).engine()).messages();
            List<Stage> seen = new CopyOnWriteArrayList<>();
            for (Stage stage : List.of(Stage.HEAP_GATE, Stage.WHOLE_MAP_CALLS)) {
                messages.add(stage, (message, connection, next) -> {
                    if (message.getMessageType() == MapGetCodec.REQUEST_MESSAGE_TYPE) {
                        seen.add(stage);
                    }
                    return next.create(message, connection);
                });
            }
            member.getMap("map").put("key", "value");

            assertThat(getByClient(member)).isEqualTo("value");
            assertThat(seen).containsExactly(Stage.HEAP_GATE, Stage.WHOLE_MAP_CALLS);
            assertThatThrownBy(() -> messages.add(
                            Stage.HEAP_GATE, (message, connection, next) -> next.create(message, connection)))
                    .hasMessageContaining("has a link already");
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    private static String getByClient(HazelcastInstance member) {
        ClientConfig config = new ClientConfig();
        config.getNetworkConfig()
                .addAddress("127.0.0.1:"
                        + member.getCluster().getLocalMember().getAddress().getPort());
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        try {
            return String.valueOf(client.getMap("map").get("key"));
        } finally {
            client.shutdown();
        }
    }
}
