package io.throughline.mapstore.heap;

import static io.throughline.mapstore.heap.Allowance.Decision.ADMIT;
import static io.throughline.mapstore.heap.Allowance.Decision.REFUSE;
import static io.throughline.mapstore.heap.Allowance.Decision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllowanceTest {

    private long now;
    private final Allowance allowance = new Allowance(100, () -> now);

    @Test
    void work_waits_while_earlier_work_succeeds_and_is_refused_when_nothing_does() {
        assertThat(allowance.decide(false)).isEqualTo(ADMIT);
        allowance.take(150);
        assertThat(allowance.decide(false)).isEqualTo(WAIT);

        now += Allowance.PATIENCE.toNanos();
        allowance.giveBack(10, true);
        now += Allowance.PATIENCE.toNanos();
        assertThat(allowance.decide(false)).isEqualTo(WAIT);

        now += Allowance.PATIENCE.toNanos() + 1;
        assertThat(allowance.decide(false)).isEqualTo(REFUSE);
    }

    @Test
    void room_that_failures_leave_is_used_but_nobody_waits_for_more() {
        allowance.take(100);
        allowance.decide(false);
        now += Allowance.PATIENCE.toNanos() + 1;

        allowance.giveBack(50, false);
        assertThat(allowance.decide(false)).isEqualTo(ADMIT);
        allowance.take(50);
        assertThat(allowance.decide(false)).isEqualTo(REFUSE);
    }

    @Test
    void waiters_are_woken_in_the_order_of_their_arrival_when_there_is_room() {
        List<String> woken = new ArrayList<>();
        Runnable gone = () -> woken.add("gone");
        allowance.take(120);
        allowance.addWaiter(() -> woken.add("first"));
        allowance.addWaiter(gone);
        allowance.addWaiter(() -> woken.add("second"));
        allowance.removeWaiter(gone);

        allowance.giveBack(20, true);
        assertThat(woken).isEmpty();
        allowance.giveBack(1, true);
        assertThat(woken).containsExactly("first", "second");
    }
}
