package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The torture with faults that CI runs. Clients write ordinary keys and hot keys while a primary is killed, and members are frozen, killed
 * and cut off. A fault that was injected may still have done nothing, so this test looks for the effect of each.
 */
@Tag("faults")
final class FaultsTortureTest {

    /**
     * This seed freezes a member for 6 s, after which it is still in the cluster. It splits the network for 14 s, which is long enough for
     * the others to replace the member that is cut off.
     */
    private static final String SEED = "2925";

    @Test
    void the_promises_hold_through_a_failover_a_freeze_a_kill_and_a_split() throws Exception {
        StringWriter progress = new StringWriter();
        JsonNode report = Tortures.passed(
                progress,
                "--once",
                "--seconds=600",
                "--faults=kill-primary,stall-member,kill-member,cut-network",
                "--seed=" + SEED,
                "--pause=100",
                "--key-format=text",
                "--value-format=text",
                "--clients=java,java,resilient",
                "--keys=reg,mixed,once,hot,hot-count,hot-plain,hot-plain-count,bulk-direct,burst,table-burst");

        JsonNode faults = report.path("faults");
        assertThat(faults.findValuesAsText("name"))
                .containsExactly("kill-primary", "stall-member", "kill-member", "cut-network");
        assertThat(progress.toString())
                .contains(target(faults.get(0)) + " does not answer and is replaced")
                .containsPattern("shard-\\d/node-\\d is primary")
                .contains(target(faults.get(2)) + " ended with exit code 137");
        assertACallWaitedFor(faults.get(1), report);
        assertThat(report.path("failures").fieldNames())
                .toIterable()
                .as("the member that was cut off has refused calls")
                .anyMatch(failure -> failure.contains("SplitBrainProtection"));

        assertThat(report.path("verdict").asText()).isEqualTo("good");
        assertThat(report.path("keys").intValue()).isPositive();
        assertThat(report.path("clients"))
                .allSatisfy(client -> assertThat(client.path("ok").intValue()).isGreaterThan(100));
        assertThat(report.path("combined").longValue()).isPositive();
        assertThat(report.path("sharedCommits").longValue()).isPositive();
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }

    /** A member's name is followed by its process id. */
    private static String target(JsonNode fault) {
        return fault.path("target").asText().split(" ")[0];
    }

    /** A slow machine only prolongs the wait. The report has the slowest call that ended in each second. */
    private static void assertACallWaitedFor(JsonNode fault, JsonNode report) {
        double begun = fault.path("begun").doubleValue();
        double half = (fault.path("ended").doubleValue() - begun) / 2;
        double middle = begun + half;
        assertThat(report.path("clients").findParents("slowestMillis"))
                .as("a call has waited through the middle of %s, for at least half of its time", fault)
                .anyMatch(second -> {
                    double start = second.path("at").longValue() * 1_000.0;
                    double waited = second.path("slowestMillis").doubleValue();
                    return waited >= half && start - waited < middle && middle < start + 1_000;
                });
    }
}
