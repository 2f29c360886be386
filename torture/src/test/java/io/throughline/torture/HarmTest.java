package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Fault;
import io.throughline.torture.history.Whereabouts.Loss;
import java.util.List;
import org.junit.jupiter.api.Test;

class HarmTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void only_a_fault_of_members_explains_the_loss_of_one() {
        List<Fault> faults = List.of(
                new Fault("stall-member", "member-1", 10 * SECOND, 15 * SECOND, true),
                new Fault("clock", "member-3, by 20 s", 40 * SECOND, 55 * SECOND, true));
        List<Loss> losses = List.of(
                new Loss("member-1", 12 * SECOND),
                new Loss("member-3", 51 * SECOND),
                new Loss("embedded", 90 * SECOND));

        assertThat(Harm.needlessLosses(Harm.of(faults, List.of()), losses))
                .containsExactly("member-3 left the cluster at 51 s");
    }
}
