package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One client loses all its invalidations for 15 s, so only the time to live keeps its Near Cache within the bound. */
@Tag("soak")
final class NearCacheTortureTest {

    @Test
    void gets_are_behind_but_within_the_bound() throws Exception {
        JsonNode report =
                Tortures.passed("--near-cache", "--faults=none", "--seconds=20", "--seed=5", "--clients=java,java");

        assertThat(report.path("nearCachedClients")).hasSize(1);
        assertThat(report.path("stalestNearCachedRead").path("behindMillis").doubleValue())
                .isPositive();
    }
}
