package io.throughline.mapstore.bundle;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;

/** Writes to java.util.logging, which is Hazelcast's default. It needs SLF4J 2. Thread-safe. */
public final class JdkLogger extends LegacyAbstractLogger {

    private static final long serialVersionUID = 1;

    private final transient Logger target;

    private JdkLogger(String name) {
        this.name = name;
        this.target = Logger.getLogger(name);
    }

    /** Other libraries stay as silent as they were. */
    public static ILoggerFactory factory() {
        return name -> name.startsWith("io.throughline") ? new JdkLogger(name) : NOPLogger.NOP_LOGGER;
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isLoggable(Level.FINEST);
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isLoggable(Level.FINE);
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isLoggable(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isLoggable(Level.WARNING);
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isLoggable(Level.SEVERE);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return JdkLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            org.slf4j.event.Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        Level same = switch (level) {
            case TRACE -> Level.FINEST;
            case DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARN -> Level.WARNING;
            case ERROR -> Level.SEVERE;
        };
        target.logp(same, name, null, MessageFormatter.basicArrayFormat(pattern, arguments), cause);
    }
}
