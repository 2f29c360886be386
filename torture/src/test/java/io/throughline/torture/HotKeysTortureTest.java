package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The torture with a fault that every build runs. A member is killed while writes are combined and fallbacks share commits, and partitions move to its successor. */
@Tag("faults")
final class HotKeysTortureTest {

    @Test
    void combined_writes_keep_the_promises_through_a_kill_and_a_migration() throws Exception {
        JsonNode report = Tortures.passed(
                "--once",
                "--faults=kill-member",
                "--seed=3",
                "--pause=100",
                "--key-format=text",
                "--value-format=text",
                "--clients=java,java,resilient",
                "--keys=hot,hot-count,bulk-direct,burst,table-burst");

        assertThat(report.path("faults")).hasSize(1);
        assertThat(report.path("combined").longValue()).isPositive();
        assertThat(report.path("sharedCommits").longValue()).isPositive();
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }
}
