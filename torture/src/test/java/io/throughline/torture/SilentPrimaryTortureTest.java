package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fault {@code silence-primary} once, with a seed that keeps it near its shortest time. */
@Tag("soak")
final class SilentPrimaryTortureTest {

    @Test
    void members_find_the_new_primary_and_every_promise_is_kept() throws Exception {
        JsonNode report = Tortures.passed(
                "--once",
                "--seconds=600",
                "--seed=5",
                "--key-format=text",
                "--value-format=text",
                "--clients=java,resilient",
                "--faults=silence-primary");

        assertThat(report.path("faults").path(0).path("target").asText()).startsWith("shard-");
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }
}
