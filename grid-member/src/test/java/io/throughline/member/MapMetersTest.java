package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.metrics.MapMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapMetersTest {

    @Test
    void a_plain_map_is_left_for_its_application_to_open(@TempDir Path folder) throws IOException {
        Path password = Files.writeString(Files.createTempFile(folder, "member", ".password"), "unused");
        GridConfig grid = new GridConfigReader()
                .read(Files.writeString(folder.resolve("throughline.yaml"), """
                database: {password-file: %s}
                shards: {only: {hosts: ["127.0.0.1:5432"]}}
                maps: {kv: {value-format: text}, reminders: {value-format: text, semantics: plain}}
                """.formatted(password)));
        Config alone = new Config()
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false");
        alone.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        alone.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(alone);
        try {
            new MapMeters(member, grid).bindTo(new SimpleMeterRegistry());

            assertThat(member.getDistributedObjects())
                    .map(DistributedObject::getName)
                    .containsExactly("kv");
        } finally {
            member.getLifecycleService().terminate();
        }
    }
}
