package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members do not count combined writes for each map, so only a run without other keys shows that a plain map combines them. */
@Tag("soak")
final class PlainHotKeysTortureTest {

    @Test
    void the_hot_keys_of_a_plain_map_share_commits_through_a_failover_and_a_kill() throws Exception {
        JsonNode report = Tortures.passed(
                "--once",
                "--seconds=600",
                "--faults=kill-primary,kill-member",
                "--pause=100",
                "--clients=java,java,resilient",
                "--keys=hot-plain,hot-plain-count");

        assertThat(report.path("verdict").asText()).isEqualTo("good");
        assertThat(report.path("combined").longValue()).isPositive();
    }
}
