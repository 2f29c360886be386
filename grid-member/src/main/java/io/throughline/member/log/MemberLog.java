package io.throughline.member.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up what a member writes to its standard output. In code and not in a logback.xml, as this jar is also on the class
 * path of applications and of ./grid, which have a log of their own.
 */
public final class MemberLog {

    private static final String PLAIN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} - %msg%n";

    private static final Map<String, Level> QUIET = Map.of(
            // Advertisements, and advice to switch on what is off on purpose.
            "com.hazelcast.system", Level.WARN,
            "com.hazelcast.system.logo", Level.OFF,
            "com.hazelcast.internal.diagnostics", Level.WARN,
            "com.zaxxer.hikari", Level.WARN,
            "org.flywaydb", Level.WARN);

    private static volatile @Nullable BackgroundAppender background;

    private MemberLog() {}

    /**
     * An operator's own logback configuration ({@code -Dlogback.configurationFile}) is left alone.
     *
     * @param levels of loggers; {@code ROOT} is the rest
     */
    public static void configure(LogFormat format, String member, Map<String, Level> levels) {
        configure(format, member, levels, UnaryOperator.identity());
    }

    /** As {@link #configure}, but no thread waits for the output. The process must call {@link #end} before it ends. */
    public static void configureForMember(LogFormat format, String member, Map<String, Level> levels) {
        configure(format, member, levels, console -> {
            BackgroundAppender lines = new BackgroundAppender(console);
            lines.setContext(console.getContext());
            lines.start();
            background = lines;
            return lines;
        });
    }

    private static void configure(
            LogFormat format, String member, Map<String, Level> levels, UnaryOperator<Appender<ILoggingEvent>> before) {
        if (System.getProperty("logback.configurationFile") != null) {
            return;
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setEncoder(encoder(format, member, context));
        console.start();
        ThrottlingAppender throttled =
                new ThrottlingAppender(before.apply(console), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        throttled.setContext(context);
        throttled.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(throttled);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.INFO);
        QUIET.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
        levels.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
    }

    /** Waits briefly for the lines that are not written yet, so that a message on standard error comes after them. */
    public static void flush() {
        BackgroundAppender lines = background;
        if (lines != null) {
            lines.flush();
        }
    }

    /** Writes what was held back, before the process ends; nothing is logged any more. */
    public static void end() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).stop();
        flush();
    }

    private static Encoder<ILoggingEvent> encoder(LogFormat format, String member, LoggerContext context) {
        return switch (format) {
            case PLAIN -> {
                PatternLayoutEncoder plain = new PatternLayoutEncoder();
                plain.setContext(context);
                plain.setPattern(PLAIN);
                plain.start();
                yield plain;
            }
            case JSON -> {
                JsonLineEncoder json = new JsonLineEncoder(member);
                json.setContext(context);
                json.start();
                yield json;
            }
        };
    }
}
