package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** The torture that every build runs: all calls of the map on keys that expire after a second, with no fault. */
final class NoFaultsTortureTest {

    @Test
    void every_call_keeps_the_promises() throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int exitCode = GridMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(
                        "torture",
                        "--faults=none",
                        "--seconds=15",
                        "--seed=3",
                        "--key-format=any",
                        "--value-format=any",
                        "--clients=java,java,java,strategy",
                        "--keys=bulk,sum,locked,routed,timed,table,table-bulk",
                        "--json");

        assertThat(exitCode).as(err + out.toString()).isZero();
        JsonNode report = new ObjectMapper().readTree(out.toString());
        assertThat(report.path("keyFormat").asText()).isEqualTo("any");
        assertThat(report.path("valueFormat").asText()).isEqualTo("any");
        assertThat(report.path("faults")).isEmpty();
        assertThat(report.path("operations").intValue()).isGreaterThan(200);
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }
}
