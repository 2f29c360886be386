package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.client.Breaker.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BreakerTest {

    private final AtomicLong nanos = new AtomicLong();
    private final Breaker breaker = new Breaker(UUID.randomUUID(), nanos::get);

    private void pass(long millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    private Permit send() {
        return Objects.requireNonNull(breaker.ask());
    }

    private Permit timeOut() {
        Permit permit = send();
        pass(250);
        Permit.giveBack(permit, true);
        return permit;
    }

    /** Returns the permit of the call that has opened it. */
    private Permit open() {
        timeOut();
        timeOut();
        assertThat(breaker.isOpen()).isFalse();
        Permit last = timeOut();
        assertThat(breaker.ask()).isNull();
        return last;
    }

    @Test
    void one_late_batch_does_not_open_it_even_after_a_long_rest() {
        pass(60_000);
        List<Permit> batch = Stream.generate(this::send).limit(100).toList();
        pass(300);

        batch.forEach(permit -> Permit.giveBack(permit, true));

        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void a_member_that_answers_some_calls_in_time_is_still_asked() {
        for (int round = 0; round < 10; round++) {
            timeOut();
            timeOut();
            send().answered();
        }

        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void timeouts_that_are_reported_after_a_later_answer_do_not_count() {
        List<Permit> batch = Stream.generate(this::send).limit(10).toList();
        pass(1_000);
        send().answered();

        batch.forEach(permit -> Permit.giveBack(permit, true));

        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void a_slow_shard_does_not_open_it() {
        for (int call = 0; call < 10; call++) {
            Permit permit = send();
            pass(1_000);
            Permit.giveBack(permit, false);
        }

        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void a_silent_member_gets_one_probe_a_second_until_it_answers() {
        open();
        pass(1_000);
        timeOut().answeredLate();
        pass(999);
        assertThat(breaker.ask()).isNull();
        pass(1);
        Permit probe = send();
        assertThat(breaker.ask()).isNull();
        assertThat(breaker.askIfClosed()).isNull();

        probe.answered();

        assertThat(breaker.isOpen()).isFalse();
    }

    @Test
    void a_member_that_resumes_is_probed_at_once_and_only_once() {
        Permit earlier = open();

        earlier.answeredLate();
        assertThat(breaker.ask()).isNotNull();

        earlier.answeredLate();
        Permit.giveBack(earlier, false);
        assertThat(breaker.ask()).isNull();
    }

    @Test
    void a_probe_that_never_ends_is_followed_by_another() {
        open();
        pass(1_000);
        send();

        pass(5_000);

        assertThat(breaker.ask()).isNotNull();
    }
}
