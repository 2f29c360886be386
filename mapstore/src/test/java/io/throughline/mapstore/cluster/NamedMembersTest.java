package io.throughline.mapstore.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.fixture.OneServerGrid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NamedMembersTest {

    @Test
    void hazelcast_gets_addresses_for_names_and_everything_else_as_it_was_listed() {
        NetworkConfig network = new NetworkConfig();
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.2");
        network.getJoin()
                .getTcpIpConfig()
                .setEnabled(true)
                .addMember("localhost:5702,localhost,127.0.0.3-5,[::1]:5701");

        NamedMembers.install(network);

        assertThat(network.getJoin().getTcpIpConfig().isEnabled()).isTrue();
        assertThat(network.getJoin().getTcpIpConfig().getMembers())
                .containsExactly("127.0.0.1:5702", "127.0.0.1", "127.0.0.3-5", "[::1]:5701");
    }

    @Test
    @Tag("slow")
    void a_member_joins_one_whose_name_leads_outside_its_own_interfaces() {
        try (HandMadeServer server = HandMadeServer.start();
                OneServerGrid first = new OneServerGrid(server, "durability: single\n")) {
            first.map("kv").set("key", "value");
            String address = server.one(first.database(), "SELECT address FROM throughline.writer");
            Config config = new Config().setClusterName(first.database());
            config.setProperty("hazelcast.socket.bind.any", "false");
            // Not every system can listen on a second loopback address, so the interface only filters the names.
            config.setProperty("hazelcast.local.localAddress", "127.0.0.1");
            NetworkConfig network = config.getNetworkConfig().setPort(0);
            network.getInterfaces().setEnabled(true).addInterface("127.0.0.2");
            network.getJoin().getAutoDetectionConfig().setEnabled(false);
            network.getJoin()
                    .getTcpIpConfig()
                    .setEnabled(true)
                    .setConnectionTimeoutSeconds(60)
                    .addMember(address.replaceFirst(".*:", "localhost:"));

            HazelcastInstance second = Throughline.open(first.settings()).join(config);
            try {
                assertThat(second.getCluster().getMembers()).hasSize(2);
            } finally {
                second.getLifecycleService().terminate();
            }
        }
    }
}
