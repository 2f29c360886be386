package io.throughline.member.log;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class BackgroundAppenderTest {

    private final LoggerContext context = new LoggerContext();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> reader = new CompletableFuture<>();

    @Test
    void a_blocked_output_holds_nobody_up_and_the_dropped_lines_are_counted_afterwards() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        AppenderBase<ILoggingEvent> output = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                written.add(event.getFormattedMessage());
                reader.join();
            }
        };
        output.start();
        BackgroundAppender log = new BackgroundAppender(output);
        log.setContext(context);
        log.start();
        log.doAppend(line("first"));
        await().until(() -> written.size() == 1);

        for (int number = 1; number <= BackgroundAppender.MOST_WAITING + 7; number++) {
            log.doAppend(line("line " + number));
        }
        log.flush();
        reader.complete(true);

        await().until(() -> written.size() == BackgroundAppender.MOST_WAITING + 2);
        assertThat(written).startsWith("first", "line 1").last().asString().startsWith("The log has dropped 7 lines");
        log.stop();
    }

    private ILoggingEvent line(String text) {
        return new LoggingEvent("", context.getLogger("test"), Level.INFO, text, null, null);
    }
}
