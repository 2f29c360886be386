package io.throughline.mapstore.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class PeriodicTaskTest {

    private final Logger log = (Logger) LoggerFactory.getLogger(PeriodicTask.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
    }

    @AfterEach
    void restore() {
        log.setLevel(null);
        log.detachAppender(lines);
    }

    @Test
    void failures_are_logged_once_a_minute_with_their_count() {
        AtomicLong now = new AtomicLong();
        Runnable round = new PeriodicTask("sweeps", () -> false, now::get).around(() -> {
            throw new LinkageError("a fault");
        });

        for (int second : List.of(0, 30, 59, 60)) {
            now.set(TimeUnit.SECONDS.toNanos(second));
            round.run();
        }

        assertThat(lines.list)
                .allMatch(line -> line.getThrowableProxy().getMessage().equals("a fault"))
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "The periodic task that sweeps has failed, and goes on. This is its failure number 1.",
                        "The periodic task that sweeps has failed, and goes on. This is its failure number 4.");
    }

    @Test
    void a_failure_during_a_shutdown_is_no_error() {
        new PeriodicTask("sweeps", () -> true).run(() -> {
            throw new IllegalStateException("closed");
        });
        new PeriodicTask("sweeps").run(() -> {
            throw new HazelcastInstanceNotActiveException();
        });

        assertThat(lines.list).isEmpty();
    }

    @Test
    void an_interruption_is_left_to_the_loop() {
        assertThatThrownBy(() -> new PeriodicTask("sweeps").run(() -> {
                    throw new InterruptedException();
                }))
                .isInstanceOf(InterruptedException.class);
    }
}
