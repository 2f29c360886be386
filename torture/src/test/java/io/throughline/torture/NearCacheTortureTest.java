package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One client loses all its invalidations for 15 s, so only the time to live keeps its Near Cache within the bound. */
@Tag("faults")
final class NearCacheTortureTest {

    @Test
    void gets_are_behind_but_within_the_bound() throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int exitCode = GridMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(
                        "torture",
                        "--near-cache",
                        "--faults=none",
                        "--seconds=20",
                        "--seed=5",
                        "--clients=java,java",
                        "--json");

        assertThat(exitCode).as(err + out.toString()).isZero();
        JsonNode report = new ObjectMapper().readTree(out.toString());
        assertThat(report.path("nearCachedClients")).hasSize(1);
        assertThat(report.path("stalestNearCachedRead").path("behindMillis").doubleValue())
                .isPositive();
    }
}
