package io.throughline.torture.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MigrationReportsTest {

    private final String cluster = UUID.randomUUID().toString();
    private final Deque<HazelcastInstance> instances = new ArrayDeque<>();

    @AfterEach
    void stop() {
        instances.forEach(each -> each.getLifecycleService().terminate());
    }

    @Test
    void the_migrations_of_a_master_that_shuts_down_are_reported() {
        HazelcastInstance master = member(List.of());
        List<String> address = List.of(
                "127.0.0.1:" + master.getCluster().getLocalMember().getAddress().getPort());
        member(address);
        ClientConfig config = new ClientConfig().setClusterName(cluster);
        config.getNetworkConfig().setAddresses(address);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        instances.push(client);
        List<Integer> owned = master.getPartitionService().getPartitions().stream()
                .filter(partition -> partition.getOwner().localMember())
                .map(Partition::getPartitionId)
                .toList();
        await().until(() -> MemberConnections.areComplete(client));
        Set<Integer> reported = ConcurrentHashMap.newKeySet();
        MigrationReports.send(client, (partition, destination, elapsed) -> reported.add(partition));

        master.shutdown();

        assertThat(owned).isNotEmpty();
        await().untilAsserted(() -> assertThat(reported).containsAll(owned));
    }

    private HazelcastInstance member(List<String> others) {
        Config config = new Config()
                .setClusterName(cluster)
                .setProperty("hazelcast.partition.count", "11")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).setMembers(others);
        instances.push(Hazelcast.newHazelcastInstance(config));
        return instances.getFirst();
    }
}
