package io.throughline.bench.compare.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.bench.compare.peers.Peer;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberFilesTest {

    @Test
    void members_and_clients_each_get_one_timeout_that_bears_the_pauses() {
        String yaml = MemberFiles.bearingPauses(MemberFiles.hazelcastYaml(List.of("127.0.0.1:5701"), 271));

        long seconds = Peer.LONGEST_PAUSE.toSeconds();
        assertThat(yaml.lines().map(String::strip).filter(line -> line.matches("hazelcast.*max.no.heartbeat.*")))
                .containsExactlyInAnyOrder(
                        "hazelcast.max.no.heartbeat.seconds: " + seconds,
                        "hazelcast.client.max.no.heartbeat.seconds: " + seconds);
    }
}
