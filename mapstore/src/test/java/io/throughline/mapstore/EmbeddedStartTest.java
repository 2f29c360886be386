package io.throughline.mapstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.settings.ApplicationSettings;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class EmbeddedStartTest {

    record Cart(String item) implements Serializable {}

    private final List<HazelcastInstance> started = new ArrayList<>();

    @AfterEach
    void terminate() {
        started.forEach(member -> member.getLifecycleService().terminate());
    }

    @Test
    void two_members_share_one_config_and_either_serves_alone(GridDatabase database) {
        Config config = application(database).setProperty("hazelcast.partition.count", "1999");
        HazelcastInstance first = keep(Throughline.newHazelcastInstance(config));
        first.getMap("kv").put(1L, new Cart("tea"));
        HazelcastInstance second = keep(Throughline.newHazelcastInstance(joining(config, first)));

        first.shutdown();

        assertThat(Throughline.of(second)).isPresent();
        assertThat(second.getMap("kv").put(1L, new Cart("milk"))).isEqualTo(new Cart("tea"));
    }

    @Test
    void a_named_member_is_found_and_a_lite_member_writes_through_it(GridDatabase database) {
        Config config = application(database).setInstanceName("shop");
        HazelcastInstance member = keep(Throughline.getOrCreateHazelcastInstance(config));
        assertThat(Throughline.getOrCreateHazelcastInstance(config))
                .isSameAs(member)
                .isSameAs(Hazelcast.getOrCreateHazelcastInstance(config));
        HazelcastInstance lite = keep(
                Throughline.newHazelcastInstance(joining(application(database).setLiteMember(true), member)));

        lite.getMap("carts").put(1L, new Cart("tea"));
        assertThat(lite.getMap("carts").values()).containsExactly(new Cart("tea"));
        lite.shutdown();
        member.shutdown();

        assertThat(keep(Throughline.getOrCreateHazelcastInstance(config))
                        .getMap("carts")
                        .get(1L))
                .isEqualTo(new Cart("tea"));
    }

    @Test
    void a_named_member_without_throughline_is_refused(GridDatabase database) {
        Config config = application(database).setInstanceName("stock");
        keep(Hazelcast.newHazelcastInstance(config));

        assertThatThrownBy(() -> Throughline.getOrCreateHazelcastInstance(config))
                .hasMessageContaining("'stock' is already running without");
    }

    @Test
    void a_missing_folder_says_how_to_make_it(GridDatabase database) {
        assertThatThrownBy(() -> Throughline.newHazelcastInstance(
                        application(database).setProperty("throughline.config", "nowhere")))
                .hasMessageContainingAll("nowhere does not exist", "init --drop-in");
    }

    /** No member starts here, because Hazelcast's default join looks beyond this machine. */
    @Test
    void each_change_is_named_and_the_default_join_stays(GridDatabase database) {
        Config config = new Config()
                .setProperty("hazelcast.heartbeat.interval.seconds", "20")
                .setProperty("hazelcast.max.no.heartbeat.seconds", "300");
        config.getSerializationConfig().setJavaSerializationFilterConfig(new JavaSerializationFilterConfig());

        assertThat(String.join("\n", ApplicationSettings.complete(config, database.config())))
                .contains(
                        "interval.seconds = 1, in place of your 20",
                        "cleanup.percentage = 100",
                        "GRACEFUL",
                        "also allows io.throughline.")
                .doesNotContain("max.no.heartbeat", "partition.count");
        assertThat(config.getNetworkConfig()).isEqualTo(new Config().getNetworkConfig());
        assertThat(ApplicationSettings.warnings(config))
                .singleElement()
                .asString()
                .contains("multicast");
        assertThat(ApplicationSettings.warnings(application(database))).isEmpty();
    }

    private HazelcastInstance keep(HazelcastInstance member) {
        started.add(member);
        return member;
    }

    private static Config joining(Config config, HazelcastInstance other) {
        config.getNetworkConfig()
                .getJoin()
                .getTcpIpConfig()
                .addMember("127.0.0.1:"
                        + other.getCluster().getLocalMember().getAddress().getPort());
        return config;
    }

    private static Config application(GridDatabase database) {
        String yaml = database.yaml(database.hosts())
                + "members: 1\npartitions: 11\nundeclared-maps: store\nsemantics: plain\n";
        return Config.loadFromString("""
                hazelcast:
                  network:
                    port: {port: 0}
                    interfaces: {enabled: true, interfaces: [127.0.0.1]}
                    join: {auto-detection: {enabled: false}, multicast: {enabled: false}, tcp-ip: {enabled: true}}
                  properties:
                    hazelcast.socket.bind.any: false
                    hazelcast.phone.home.enabled: false
                    hazelcast.wait.seconds.before.join: 0
                    hazelcast.logging.type: slf4j
                """)
                .setProperty(
                        "throughline.config",
                        String.valueOf(database.settings(yaml).getParent()));
    }
}
