package io.throughline.torture.check;

import static io.throughline.torture.history.AnswerKind.OK;
import static io.throughline.torture.history.AnswerKind.REFUSED;
import static io.throughline.torture.history.AnswerKind.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CounterAndLockHistoryTest {

    private final List<Operation> history = new ArrayList<>();

    @Test
    void concurrent_increments_may_have_any_order_and_unknown_ones_may_count() {
        increment(0, 2, OK);
        increment(1, 1, OK);
        increment(10, 0, UNKNOWN);
        increment(20, 0, UNKNOWN);
        finalValue(3, OK);

        assertThat(found()).isEmpty();
        assertThat(new CounterAndLockHistory(history).increments()).isEqualTo(2);
    }

    @Test
    void a_number_that_is_given_twice_is_found() {
        increment(0, 1, OK);
        increment(10, 1, OK);
        finalValue(1, OK);

        assertThat(found()).containsExactly(Kind.LOST_INCREMENT, Kind.NOT_DURABLE);
    }

    @Test
    void a_later_increment_with_a_lower_number_is_found() {
        increment(0, 3, OK);
        increment(4, 2, OK);
        increment(8, 1, OK);
        finalValue(3, OK);

        assertThat(found()).containsExactly(Kind.BACKWARD_COUNTER);
    }

    @Test
    void a_final_value_below_a_given_number_is_found() {
        increment(0, 0, UNKNOWN);
        increment(10, 2, OK);
        finalValue(1, OK);

        assertThat(found()).containsExactly(Kind.NOT_DURABLE);
    }

    @Test
    void a_refused_increment_that_has_counted_is_found() {
        increment(0, 1, OK);
        increment(10, 0, REFUSED);
        finalValue(2, OK);

        assertThat(found()).containsExactly(Kind.EXTRA_INCREMENT);
    }

    @Test
    void two_holders_with_one_fence_are_found() {
        hold(1, 0, 10, 7, UNKNOWN);
        hold(2, 20, 30, 7, OK);

        assertThat(found()).containsExactly(Kind.SHARED_FENCE);
    }

    @Test
    void a_later_holder_with_a_lower_fence_is_found() {
        hold(1, 0, 10, 8, OK);
        hold(2, 20, 30, 7, OK);

        assertThat(found()).containsExactly(Kind.BACKWARD_FENCE);
    }

    @Test
    void holds_that_overlap_are_found() {
        hold(1, 0, 50, 7, OK);
        hold(2, 20, 30, 8, OK);

        assertThat(found()).containsExactly(Kind.TWO_HOLDERS);
    }

    @Test
    void the_lock_may_pass_on_during_an_unlock_or_before_one_that_fails() {
        hold(1, 0, 50, 7, UNKNOWN);
        hold(2, 20, 30, 8, OK);
        hold(3, 27, 40, 9, OK);

        assertThat(found()).isEmpty();
        assertThat(new CounterAndLockHistory(history).holds()).isEqualTo(3);
    }

    @Test
    void the_counter_and_the_lock_must_be_usable_once_the_grid_is_well() {
        hold(1, 0, 10, 7, UNKNOWN);
        add(2, Call.FENCED_LOCK, new Action.TryLock(0), 20, OK);
        finalValue(0, UNKNOWN);

        assertThat(found()).containsExactly(Kind.UNUSABLE, Kind.UNUSABLE);
        assertThat(new CounterAndLockHistory(history).findings(false)).isEmpty();
    }

    private List<Kind> found() {
        return new CounterAndLockHistory(history)
                .findings(true).stream().map(Finding::kind).toList();
    }

    private void increment(long invoked, long number, AnswerKind outcome) {
        add(history.size(), Call.ATOMIC_LONG, new Action.Increment(number), invoked, outcome);
    }

    private void finalValue(long value, AnswerKind outcome) {
        add(1, Call.ATOMIC_LONG, new Action.Get(Long.toString(value)), 100, outcome);
    }

    private void hold(int client, long from, long until, long fence, AnswerKind unlock) {
        add(client, Call.FENCED_LOCK, new Action.TryLock(fence), from, OK);
        add(client, Call.FENCED_LOCK, new Action.Unlock(), until, unlock);
    }

    /** Each call takes 5 ns. */
    private void add(int client, Call call, Action action, long invoked, AnswerKind outcome) {
        history.add(new Operation(
                history.size(), client, ClientKind.PLAIN, call, call.text(), action, invoked, invoked + 5, outcome));
    }
}
