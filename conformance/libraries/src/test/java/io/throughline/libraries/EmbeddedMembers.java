package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.YamlConfigBuilder;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.mapstore.Throughline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Two members in this JVM, so that entries have backups. Their configuration knows nothing of Throughline, and has no filter. */
final class EmbeddedMembers implements Deployment {

    private final List<Integer> ports;
    private final Function<Config, HazelcastInstance> factory;
    private final List<HazelcastInstance> members = new ArrayList<>();

    private EmbeddedMembers(List<Integer> ports, Function<Config, HazelcastInstance> factory) {
        this.ports = ports;
        this.factory = factory;
    }

    static EmbeddedMembers stock() {
        return new EmbeddedMembers(PortClaims.untilExit(2), Hazelcast::newHazelcastInstance);
    }

    static EmbeddedMembers ofGrid(Site site) throws IOException, InterruptedException {
        List<Integer> ports = PortClaims.untilExit(2);
        Path file = DropInFolder.init(site, ports.get(0));
        return new EmbeddedMembers(
                ports,
                config -> Throughline.newHazelcastInstance(config.setProperty("throughline.config", file.toString())));
    }

    @Override
    public HazelcastInstance start() throws IOException {
        for (int port : ports) {
            members.add(factory.apply(config(port)));
        }
        assertThat(members.get(1).getCluster().getMembers()).hasSize(2);
        return members.get(0);
    }

    private Config config(int port) throws IOException {
        Config config = new YamlConfigBuilder(MAP_SETTINGS.toString())
                .build()
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getMemberAttributeConfig()
                .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
        NetworkConfig network = config.getNetworkConfig()
                .setPort(port)
                .setPortAutoIncrement(false)
                .setReuseAddress(true);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + ports.get(0));
        return config;
    }

    @Override
    public void stop() {
        members.forEach(member -> member.getLifecycleService().terminate());
        members.clear();
    }
}
