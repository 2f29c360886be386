package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Entries could stay for an hour while SQL changes their rows. The seed cuts the feed of the user's table for longer than the bound. */
@Tag("soak")
final class KeepForTortureTest {

    @Test
    void kept_entries_stay_within_the_bound_while_the_feed_is_cut() throws Exception {
        JsonNode report = Tortures.passed(
                "--keep-for",
                "--once",
                "--faults=cut-feed",
                "--seed=15",
                "--key-format=text",
                "--value-format=text",
                "--clients=java,resilient",
                "--keys=sql,table-sql,pattern-mixed");

        assertThat(report.path("faults")).hasSize(1);
        assertThat(report.at("/feed/hits").longValue()).isPositive();
        assertThat(report.at("/feed/leasesEnded").longValue()).isPositive();
        assertThat(report.path("clients")).anySatisfy(client -> {
            assertThat(client.path("kind").asText()).isEqualTo("sql");
            assertThat(client.path("ok").intValue()).isPositive();
        });
    }
}
