package io.throughline.mapstore.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.HostAndPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostHistoryTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a failover,                                 false, 1, 3, true,  0, true
            a failover of which a sender has not heard, true,  1, 3, true,  0, true
            a promotion of the only standby,            false, 1, 3, false, 0, true
            a standby that was promoted by mistake,     true,  1, 3, false, 0, false
            a restore in place that this process saw,   false, 1, 3, false, 3, false
            a host of another cluster,                  false, 9, 3, true,  0, false
            a standby on the same timeline,             false, 1, 2, true,  0, false
            a second promotion to the same timeline,    false, 1, 2, true,  2, true
            the same primary under another name,        true,  1, 2, true,  0, false
            """)
    void a_primary_is_a_former_one_only_after_a_failover(
            String what,
            boolean hasStandby,
            long cluster,
            int timeline,
            boolean replicates,
            int undone,
            boolean replaced) {
        Map<HostAndPort, HostHistory> others = Map.of(
                new HostAndPort("other", 5432),
                new HostHistory(cluster, timeline, replicates, 0, what.startsWith("a standby on")));

        assertThat(new HostHistory(1, 2, hasStandby, 0, false)
                        .successorAmong(others, undone)
                        .isPresent())
                .as(what)
                .isEqualTo(replaced);
    }

    @Test
    void only_a_standby_that_is_seen_to_follow_ends_the_wait_for_the_third_host() {
        HostHistory primary = new HostHistory(1, 2, true, 0, false);

        assertThat(primary.leadsMostOf(3, List.of(new HostHistory(1, 2, true, 2, true))))
                .isTrue();
        assertThat(primary.leadsMostOf(3, List.of(new HostHistory(1, 2, true, 0, true))))
                .isFalse();
        assertThat(primary.leadsMostOf(3, List.of(new HostHistory(9, 2, true, 2, true))))
                .isFalse();
        assertThat(primary.leadsMostOf(4, List.of(new HostHistory(1, 2, true, 2, true))))
                .isFalse();
    }
}
