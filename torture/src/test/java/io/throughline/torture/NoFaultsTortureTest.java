package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The torture that every build runs: all calls of the map on keys that expire after a second, with no fault. */
@Tag("slow")
@Tag("gate")
final class NoFaultsTortureTest {

    @Test
    void every_call_keeps_the_promises() throws Exception {
        JsonNode report = Tortures.passed(
                "--faults=none",
                "--seconds=15",
                "--seed=3",
                "--key-format=any",
                "--value-format=any",
                "--clients=java,java,java,resilient,strategy",
                "--keys=count,bulk,sum,locked,routed,timed,table,table-count,table-bulk,pattern-bulk,xa,table-rejected,masked-bulk,plain-bulk,destroyed");

        assertThat(report.path("keyFormat").asText()).isEqualTo("any");
        assertThat(report.path("valueFormat").asText()).isEqualTo("any");
        assertThat(report.path("faults")).isEmpty();
        assertThat(report.path("operations").intValue()).isGreaterThan(200);
        assertThat(report.path("increments").intValue()).isGreaterThan(1);
        assertThat(report.path("holds").intValue()).isGreaterThan(1);
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }
}
