package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeoutsTest {

    private static final Duration LONG = Duration.ofMinutes(10);

    private final Timeouts timeouts = new Timeouts();
    private final List<String> ran = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws InterruptedException {
        timeouts.close(LONG);
    }

    @Test
    void a_timeout_is_never_early_and_waits_neither_behind_a_longer_one_nor_for_a_sleeping_thread() throws Exception {
        for (int round = 0; round < 3; round++) {
            Future<?> longer = timeouts.after(LONG, () -> ran.add("longer"));
            long begun = System.nanoTime();
            timeouts.after(Duration.ofMillis(30), () -> ran.add("shorter")).get();

            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(Duration.ofMillis(30));
            longer.cancel(false);
            Thread.sleep(3 * Timeouts.SWEEP.toMillis());
        }
        assertThat(ran).containsExactly("shorter", "shorter", "shorter");
    }

    @Test
    void a_task_that_throws_stops_no_other() {
        var unused = timeouts.after(Duration.ZERO, () -> {
            throw new IllegalStateException("a fault");
        });
        unused = timeouts.after(Duration.ZERO, () -> ran.add("next"));

        await().until(() -> ran.contains("next"));
    }

    @Test
    void closing_waits_for_what_was_not_cancelled_and_later_tasks_run_at_once() throws InterruptedException {
        timeouts.after(LONG, () -> ran.add("cancelled")).cancel(false);
        var unused = timeouts.after(Duration.ofMillis(50), () -> ran.add("earlier"));
        timeouts.close(LONG);
        unused = timeouts.after(LONG, () -> ran.add("later"));

        assertThat(ran).containsExactly("earlier", "later");
    }
}
