package io.throughline.mapstore.hazelcast.view;

import static io.throughline.mapstore.hazelcast.view.Subscription.ROUND_MILLIS;
import static io.throughline.mapstore.hazelcast.view.Subscription.SETTLE_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionTest {

    private static final long HOUR = 3_600_000;
    private static final long TICK = 100;

    private final Subscription subscription = new Subscription(0);

    @Test
    void a_new_client_is_passed_on_at_once_and_is_left_alone_after_one_round() {
        subscription.asked(0, 0);

        List<Long> passes = passesInAnHour(0, -HOUR);

        assertThat(passes).startsWith(TICK).hasSizeBetween(10, 20);
        assertThat(passes.get(passes.size() - 1)).isBetween(ROUND_MILLIS, 2 * ROUND_MILLIS);
    }

    @Test
    void a_new_member_list_begins_a_round_once_it_has_settled() {
        subscription.asked(HOUR, HOUR);

        assertThat(passesInAnHour(2 * HOUR, 2 * HOUR))
                .startsWith(2 * HOUR + SETTLE_MILLIS)
                .hasSizeBetween(10, 20);
    }

    @Test
    void a_request_fails_only_once_and_its_views_go_on() {
        subscription.asked(0, 0);

        assertThat(subscription.passOn(TICK, -HOUR, true)).isTrue();
        assertThat(subscription.passOn(2 * TICK, -HOUR, true)).isFalse();
        assertThat(subscription.admitsView(true)).isTrue();
    }

    @Test
    void a_view_that_was_held_back_without_the_lease_is_made_up_for_once() {
        subscription.asked(HOUR, HOUR);

        assertThat(subscription.admitsView(false)).isFalse();
        assertThat(subscription.catchUp()).isTrue();
        assertThat(subscription.catchUp()).isFalse();
    }

    @Test
    void a_member_that_has_lost_its_lease_informs_only_a_client_that_comes_back() {
        subscription.asked(2 * HOUR, HOUR);
        assertThat(subscription.admitsView(false)).isFalse();
        assertThat(subscription.passOn(2 * HOUR, HOUR, false)).isTrue();
        assertThat(subscription.admitsView(false)).isFalse();

        subscription.asked(2 * HOUR, HOUR);

        assertThat(subscription.admitsView(false)).isTrue();
        assertThat(subscription.passOn(3 * HOUR, HOUR, false)).isFalse();
    }

    @Test
    void a_member_without_its_lease_informs_a_new_client_until_it_has_passed_it_on() {
        subscription.asked(0, -HOUR);

        assertThat(subscription.admitsView(false)).isTrue();
        assertThat(subscription.passOn(TICK, -HOUR, false)).isTrue();
        assertThat(subscription.admitsView(false)).isFalse();
    }

    /** The member has its lease, and the client always asks it again. */
    private List<Long> passesInAnHour(long from, long changedAt) {
        List<Long> passes = new ArrayList<>();
        for (long now = from + TICK; now < from + HOUR; now += TICK) {
            if (subscription.passOn(now, changedAt, true)) {
                passes.add(now);
                subscription.asked(now, now);
            }
        }
        return passes;
    }
}
