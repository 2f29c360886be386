package io.throughline.member.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

class ThrottlingAppenderTest {

    private final LoggerContext context = new LoggerContext();
    private final ListAppender<ILoggingEvent> written = new ListAppender<>();
    private final AtomicLong millis = new AtomicLong();
    private final ThrottlingAppender throttled = new ThrottlingAppender(written, millis::get);
    private final Logger hazelcast = context.getLogger("com.hazelcast.map.impl.operation.SetOperation");

    @BeforeEach
    void open() {
        context.setMDCAdapter(new LogbackMDCAdapter()); // as the context of a JVM has one
        written.start();
        throttled.setContext(context);
        throttled.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(throttled);
    }

    @AfterEach
    void close() {
        context.stop();
    }

    private List<String> lines() {
        return written.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void fail(int times) {
        for (int number = 1; number <= times; number++) {
            hazelcast.error(
                    "[127.0.0.1]:5701 failed",
                    new HazelcastException("[UNKNOWN SHARD_UNAVAILABLE] put of key 'k" + number + "':\n no primary"));
        }
    }

    @Test
    void a_shard_that_is_down_is_a_line_with_its_code_and_one_a_minute_with_a_count() {
        fail(10_000);
        assertThat(lines()).containsExactly("[UNKNOWN SHARD_UNAVAILABLE] put of key 'k1': no primary");
        assertThat(written.list.get(0).getThrowableProxy()).isNull();

        millis.addAndGet(ThrottlingAppender.MINUTE_MILLIS);
        throttled.count();
        fail(5);
        millis.addAndGet(ThrottlingAppender.MINUTE_MILLIS);
        throttled.count();
        assertThat(lines().subList(1, 3))
                .containsExactly(
                        "[UNKNOWN SHARD_UNAVAILABLE] put of key 'k10000': no primary (9,999 more like this in 60 s)",
                        "[UNKNOWN SHARD_UNAVAILABLE] put of key 'k5': no primary (5 more like this in 60 s)");

        millis.addAndGet(ThrottlingAppender.MINUTE_MILLIS);
        throttled.count();
        fail(1);
        assertThat(lines()).as("it comes anew").hasSize(4);
    }

    @Test
    void every_denial_and_failed_login_is_written() {
        Marker marker = MarkerFactory.getMarker(MemberSecurity.LOG_MARKER);
        for (int number = 1; number <= 50; number++) {
            hazelcast.warn(marker, "[REFUSED ACCESS_DENIED] user 'shop' may not call MapGet on map '{}'.", number);
            hazelcast.warn(marker, "A login from 10.0.0.{} has failed", number);
        }

        assertThat(lines()).hasSize(100);
    }

    @Test
    void each_map_shard_and_cause_of_one_code_has_a_line_and_keys_and_times_have_none() {
        for (int key = 1; key <= 50; key++) {
            for (String fault :
                    List.of("a-1 shard-1 full", "a-2 shard-1 full", "a-1 shard-2 full", "a-1 shard-1 broken")) {
                String[] words = fault.split(" ");
                hazelcast.error(
                        "failed",
                        new RowOperation(Verb.PUT, words[0], "it's" + "x".repeat(key), key, words[1])
                                .refused(ErrorCode.DATABASE_REFUSED, words[2] + " for " + key + " ms", "Wait.", null));
            }
        }

        assertThat(lines()).hasSize(4).allMatch(line -> line.contains("key 'it'sx' "));
    }

    @Test
    void errors_that_quote_their_rows_neither_fill_the_log_nor_hide_another_code() {
        for (int row = 1; row <= 500; row++) {
            hazelcast.warn("[REFUSED DATABASE_REFUSED] Failing row contains (name{})", row);
        }
        hazelcast.warn("[REFUSED OVERLOADED] too many");

        assertThat(lines()).hasSize(ThrottlingAppender.KINDS_OF_A_CODE + 2).endsWith("[REFUSED OVERLOADED] too many");
    }

    @Test
    void what_was_held_back_is_told_before_the_log_ends() {
        fail(3);
        millis.addAndGet(2_000);
        throttled.stop();

        assertThat(lines()).hasSize(2).last().asString().endsWith("'k3': no primary (2 more like this in 2 s)");
    }

    @Test
    void what_a_library_warns_of_is_one_line_with_its_cause_and_what_nobody_foresaw_keeps_its_trace() {
        RuntimeException lost = new IllegalStateException("broken", new IllegalStateException("connection refused"));
        context.getLogger("com.zaxxer.hikari.pool.PoolBase").warn("the pool is empty", lost);
        hazelcast.info("Members [\n\tMember 1\n]\n");
        hazelcast.error("a defect", lost);

        assertThat(lines())
                .containsExactly("the pool is empty: connection refused", "Members [ Member 1 ]", "a defect");
        assertThat(written.list.get(2).getThrowableProxy()).isNotNull();
    }

    @Test
    void lines_that_differ_in_their_numbers_only_are_of_one_kind_and_others_are_written() {
        for (int port = 1; port <= 50; port++) {
            hazelcast.warn("can't connect to 127.0.0.1:{}", port);
        }
        hazelcast.warn("something else");

        assertThat(lines()).hasSize(11).endsWith("something else");
    }
}
