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
@Tag("gate")
final class FaultsTortureTest {

    /**
     * This seed freezes a member for 1 s, which is too short for an expulsion. It then freezes the master for 10 s, kills the second
     * member, and cuts the third off for 10 s. So no member ends twice.
     */
    private static final String SEED = "30813";

    @Test
    void the_promises_hold_through_a_failover_a_freeze_a_kill_and_a_split() throws Exception {
        StringWriter progress = new StringWriter();
        JsonNode report = Tortures.passed(
                progress,
                "--once",
                "--seconds=600",
                "--faults=kill-primary,stall-briefly,stall-member,kill-member,cut-network",
                "--seed=" + SEED,
                "--pause=100",
                "--key-format=text",
                "--value-format=text",
                "--clients=java,java,resilient",
                "--keys=reg,mixed,once,hot,hot-count,hot-plain,hot-plain-count,bulk,burst,table-burst");

        JsonNode faults = report.path("faults");
        assertThat(faults.findValuesAsText("name"))
                .containsExactly("kill-primary", "stall-briefly", "stall-member", "kill-member", "cut-network");
        assertThat(progress.toString())
                .contains(target(faults.get(0)) + " does not answer and is replaced")
                .containsPattern("shard-\\d/node-\\d is primary")
                // The network's proxies pass no reset on, so the watchdog can miss the expulsion.
                // The member then exits when it resumes.
                .contains(target(faults.get(2)) + " ended with exit code")
                .contains(target(faults.get(3)) + " ended with exit code 137")
                .contains(target(faults.get(4)) + " ended with exit code");
        assertACallWaitedFor(faults.get(2), report);

        assertThat(report.path("verdict").asText()).isEqualTo("good");
        assertThat(report.path("keys").intValue()).isPositive();
        assertThat(report.path("clients"))
                .allSatisfy(client -> assertThat(client.path("ok").intValue()).isGreaterThan(100));
        assertThat(report.path("combined").longValue()).isPositive();
        assertThat(report.path("sharedCommits").longValue()).isPositive();
        assertThat(report.path("increments").intValue()).isGreaterThan(10);
        assertThat(report.path("holds").intValue()).isGreaterThan(3);
        assertThat(report.path("nodesRead").intValue()).isEqualTo(6);
    }

    /** A member's name is followed by its process id. */
    private static String target(JsonNode fault) {
        return fault.path("target").asText().split(" ")[0];
    }

    /** A slow machine only prolongs the wait. The report has the slowest call that ended in each second. */
    private static void assertACallWaitedFor(JsonNode fault, JsonNode report) {
        double begun = fault.path("begun").doubleValue();
        double ended = fault.path("ended").doubleValue();
        assertThat(report.path("clients").findParents("slowestMillis"))
                .as("a call has waited during %s, for at least half of the 2 s until the expulsion", fault)
                .anyMatch(second -> {
                    double start = second.path("at").longValue() * 1_000.0;
                    double waited = second.path("slowestMillis").doubleValue();
                    return waited >= 1_000 && start - waited < ended && begun < start;
                });
    }
}
