package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.torture.nemesis.FaultName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The torture as a build can afford it: one seed, each fault that this machine allows once. */
@Tag("soak")
final class ShortTortureTest {

    private static final String SEED = "8";

    @TempDir
    private Path folder;

    /** On two slow cores, each restarted member needs over two minutes to get its partitions, even at this pace. */
    @Test
    @Timeout(1800)
    void each_fault_once_and_every_promise_kept() throws Exception {
        // Those that follow are aimed at one mechanism each: SabotageTrial has them.
        List<String> faults = EnumSet.range(FaultName.KILL_MEMBER, FaultName.CLOCK).stream()
                .filter(ShortTortureTest::canBeHad)
                .map(FaultName::text)
                .toList();
        Path page = folder.resolve("torture.html");
        JsonNode report = Tortures.passed(
                "--once",
                "--seconds=1200",
                "--pause=250",
                "--seed=" + SEED,
                "--key-format=long",
                "--value-format=any",
                "--clients=java,java,resilient,resilient,embedded,strategy",
                "--faults=" + String.join(",", faults),
                "--html=" + page);

        List<String> met = new ArrayList<>();
        report.path("faults").forEach(fault -> met.add(fault.path("name").asText()));
        assertThat(met).containsExactlyInAnyOrderElementsOf(faults);
        assertThat(report.path("operations").intValue()).isGreaterThan(5_000);
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
        assertThat(report.path("failures").has("REFUSED DATABASE_REFUSED"))
                .as("the user's table has refused puts that violate its constraint")
                .isTrue();
        assertThat(Files.readString(page)).contains("<html");
        assertThat(Path.of(report.path("folder").asText()))
                .as("nothing is left")
                .isEqualTo(Path.of(""));
    }

    private static boolean canBeHad(FaultName fault) {
        boolean can = Obstacles.to(fault).isEmpty();
        if (!can) {
            System.out.println(
                    "left out: " + fault.text() + ", " + Obstacles.to(fault).orElseThrow());
        }
        return can;
    }
}
