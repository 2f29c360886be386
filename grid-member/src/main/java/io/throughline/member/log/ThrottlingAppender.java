package io.throughline.member.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.internal.MemberSecurity;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Limits repeated log messages. It writes the first messages of each kind, and then one line a minute with the latest message and a count.
 * While a shard is down, thousands of operations fail each second, and Hazelcast logs every one with its stack trace.
 */
final class ThrottlingAppender extends AppenderBase<ILoggingEvent> {

    static final long MINUTE_MILLIS = 60_000;

    /** Messages without an error code may differ in more than their numbers, so several of each kind are written. */
    private static final int WRITTEN_WITHOUT_CODE = 10;

    /** The parts in which messages of one kind differ: addresses, ids and times. */
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]{8}-[0-9a-f-]{27}|0x[0-9a-f]+|\\d+");

    /**
     * The parts in which the messages of one fault differ: keys, ids, and numbers that are no part of a name. So each map, each shard and
     * each cause has a kind of its own.
     */
    private static final Pattern VARIABLE_WITH_CODE =
            Pattern.compile("key '.*?'(?=[ :,.)]|$)|[0-9a-f]{8}-[0-9a-f-]{27}|(?<![\\w-])\\d+", Pattern.DOTALL);

    /** PostgreSQL's errors can quote a row, and a shard can have many maps. So the further messages of a code share one kind. */
    static final int KINDS_OF_A_CODE = 20;

    /** Bounds the memory. Messages of further kinds are all written. */
    private static final int MOST_KINDS = 1_000;

    private static final class Kind {
        private long since;
        private int written;
        private long more;
        private @Nullable ILoggingEvent latest;
    }

    private final Appender<ILoggingEvent> lines;
    private final LongSupplier millis;
    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private @Nullable ScheduledFuture<?> timer;

    /** @param millis a clock that never goes back */
    ThrottlingAppender(Appender<ILoggingEvent> lines, LongSupplier millis) {
        this.lines = lines;
        this.millis = millis;
    }

    @Override
    public void start() {
        super.start();
        Runnable round = new PeriodicTask("counts repeated log lines").around(this::count);
        timer = getContext().getScheduledExecutorService().scheduleAtFixedRate(round, 5, 5, TimeUnit.SECONDS);
    }

    @Override
    public void stop() {
        ScheduledFuture<?> ending = timer;
        if (ending != null) {
            ending.cancel(false);
        }
        count(0); // the suppressed messages may explain why the member ends
        super.stop();
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (limitsItself(event)) {
            lines.doAppend(event);
            return;
        }
        Optional<CodedMessage> code = code(event);
        String name = code.map(this::kindOf)
                .orElseGet(() -> event.getLoggerName()
                        + VARIABLE.matcher(event.getFormattedMessage()).replaceAll("0"));
        ILoggingEvent line = code.isPresent() && event.getThrowableProxy() != null
                ? line(event, code.get().toString())
                : shortened(event);
        if (isFirst(name, line, code.isPresent() ? 1 : WRITTEN_WITHOUT_CODE)) {
            lines.doAppend(line);
        }
    }

    private static boolean limitsItself(ILoggingEvent event) {
        List<Marker> markers = event.getMarkerList();
        return markers != null
                && markers.stream().anyMatch(marker -> marker.getName().equals(MemberSecurity.LOG_MARKER));
    }

    private synchronized String kindOf(CodedMessage message) {
        String ofCode = message.outcome() + " ";
        String own = ofCode + VARIABLE_WITH_CODE.matcher(message.story()).replaceAll("0");
        return kinds.containsKey(own)
                        || kinds.keySet().stream()
                                        .filter(name -> name.startsWith(ofCode))
                                        .count()
                                < KINDS_OF_A_CODE
                ? own
                : ofCode;
    }

    /** Puts the message on one line. A library's warning, such as a lost connection, gets its root cause instead of a stack trace. */
    private ILoggingEvent shortened(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        String text = event.getFormattedMessage();
        if (cause == null) {
            return text.contains("\n") ? line(event, text) : event;
        }
        if (event.getLevel() != Level.WARN || event.getLoggerName().startsWith("io.throughline.")) {
            return event;
        }
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return line(event, text + ": " + cause.getMessage());
    }

    private synchronized boolean isFirst(String name, ILoggingEvent line, int limit) {
        if (kinds.size() >= MOST_KINDS && !kinds.containsKey(name)) {
            return true;
        }
        Kind kind = kinds.computeIfAbsent(name, unknown -> {
            Kind made = new Kind();
            made.since = millis.getAsLong();
            return made;
        });
        if (kind.written < limit) {
            kind.written++;
            return true;
        }
        kind.more++;
        kind.latest = line;
        return false;
    }

    /** Writes the counts of the last minute, and forgets the kinds that have not occurred again. */
    void count() {
        count(MINUTE_MILLIS);
    }

    private synchronized void count(long after) {
        long now = millis.getAsLong();
        for (Iterator<Kind> all = kinds.values().iterator(); all.hasNext(); ) {
            Kind kind = all.next();
            ILoggingEvent latest = kind.latest;
            if (now - kind.since < after) {
                continue;
            }
            if (latest == null) {
                all.remove();
                continue;
            }
            lines.doAppend(line(
                    latest,
                    String.format(
                            Locale.ROOT,
                            "%s (%,d more like this in %d s)",
                            latest.getFormattedMessage(),
                            kind.more,
                            (now - kind.since) / 1_000),
                    Instant.now()));
            kind.since = now;
            kind.more = 0;
            kind.latest = null;
        }
    }

    private static Optional<CodedMessage> code(ILoggingEvent event) {
        for (IThrowableProxy error = event.getThrowableProxy(); error != null; error = error.getCause()) {
            Optional<CodedMessage> code = CodedMessage.in(error.getMessage());
            if (code.isPresent()) {
                return code;
            }
        }
        return CodedMessage.in(event.getFormattedMessage());
    }

    /** The same event with another text, on one line. */
    private ILoggingEvent line(ILoggingEvent event, String text) {
        return line(event, text, event.getInstant());
    }

    private ILoggingEvent line(ILoggingEvent event, String text, Instant time) {
        LoggingEvent line = new LoggingEvent();
        line.setLoggerContext((LoggerContext) getContext());
        line.setLoggerName(event.getLoggerName());
        line.setLevel(event.getLevel());
        line.setThreadName(event.getThreadName());
        line.setMessage(text.strip().replaceAll("\\s*\\R\\s*", " "));
        line.setInstant(time);
        line.setMDCPropertyMap(event.getMDCPropertyMap());
        return line;
    }
}
