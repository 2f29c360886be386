package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All calls of the map on keys that expire after a second, with no fault. It runs through the launcher, so that clients and members start from
 * its archive of classes, as a user's do. Its tier gives it the cores for itself.
 */
@Tag("faults")
@Tag("gate")
final class NoFaultsTortureTest {

    @Test
    void every_call_keeps_the_promises(@TempDir Path home) {
        Launcher grid = Launcher.install(home);
        grid.archiveClasses();

        Result run = grid.run(
                "torture",
                "--json",
                "--faults=none",
                "--seconds=15",
                "--seed=3",
                "--key-format=any",
                "--value-format=any",
                "--clients=java,java,java,resilient,strategy",
                "--keys=count,bulk,sum,locked,routed,timed,table,table-count,table-bulk,pattern-bulk,xa,table-rejected,masked-bulk,plain-bulk,destroyed");
        JsonNode report = run.json();
        if (report instanceof ObjectNode fields) {
            fields.remove("clients"); // Their latencies would bury the cause of a failure.
        }

        assertThat(run.status()).as("%s%n%s", report, run.err()).isEqualTo(ExitCode.DONE.status());
        assertThat(report.path("keyFormat").asText()).isEqualTo("any");
        assertThat(report.path("valueFormat").asText()).isEqualTo("any");
        assertThat(report.path("faults")).isEmpty();
        assertThat(report.path("operations").intValue()).isGreaterThan(200);
        assertThat(report.path("increments").intValue()).isGreaterThan(1);
        assertThat(report.path("holds").intValue()).isGreaterThan(1);
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }
}
