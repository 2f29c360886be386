package io.throughline.mapstore.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuccessionTest {

    private static final HostAndPort PRIMARY = new HostAndPort("a", 5432);
    private static final HostAndPort SECOND = new HostAndPort("b", 5432);
    private static final HostAndPort THIRD = new HostAndPort("c", 5432);

    private final Succession succession = new Succession(new ShardConfig("shard-1", List.of(PRIMARY, SECOND, THIRD)));

    @Test
    void a_standby_is_not_replaced_from_a_primary_that_was_made_anew_or_is_behind_it() {
        succession.add(PRIMARY, new HostHistory(1, 1, true, 0, false));
        succession.add(SECOND, new HostHistory(9, 1, false, 0, true));
        succession.add(THIRD, new HostHistory(1, 2, false, 0, true));

        assertThat(succession.objectionToClone(SECOND, PRIMARY).orElseThrow()).contains("another PostgreSQL cluster");
        assertThat(succession.objectionToClone(THIRD, PRIMARY).orElseThrow()).contains("is on timeline 2");
    }

    @Test
    void a_silent_host_may_have_taken_over_unless_most_hosts_confirm_the_primary() {
        succession.add(PRIMARY, new HostHistory(1, 1, false, 0, false));
        succession.add(SECOND, new HostHistory(1, 1, false, 0, true));
        assertThat(succession.objectionToClone(SECOND, PRIMARY).orElseThrow()).startsWith(THIRD + " has not told");

        succession.add(PRIMARY, new HostHistory(1, 1, true, 0, false));
        succession.add(SECOND, new HostHistory(1, 1, true, 1, true));
        assertThat(succession.objectionToClone(THIRD, PRIMARY)).isEmpty();
    }
}
