package io.throughline.mapstore.cluster;

import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPLoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Sends Throughline's log to java.util.logging, which is Hazelcast's default, in an application that has no SLF4J provider. A dependency on
 * slf4j-jdk14 would compete with the provider of every other application.
 */
public final class FallbackLog {

    private static final String PROVIDER = "slf4j.provider";
    private static final String OURS = "io.throughline";

    private FallbackLog() {}

    /** Must be called before anything uses SLF4J, which chooses its provider only once. */
    public static void installIfNeeded() {
        try {
            ClassLoader loader = ILoggerFactory.class.getClassLoader();
            if (System.getProperty(PROVIDER) != null
                    || ServiceLoader.load(SLF4JServiceProvider.class, loader).stream()
                            .findAny()
                            .isPresent()) {
                return;
            }
            System.setProperty(PROVIDER, Provider.class.getName());
            try {
                LoggerFactory.getILoggerFactory();
            } finally {
                System.clearProperty(PROVIDER);
            }
        } catch (LinkageError | ServiceConfigurationError e) {
            // SLF4J 1.7 has no providers, and SLF4J 2 reports a broken one itself.
        }
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            Logger.getLogger(OURS)
                    .warning(
                            "Throughline's log is discarded, including the list of maps that are not stored. Add an SLF4J provider"
                                    + " such as org.slf4j:slf4j-jdk14.");
        }
    }

    /** Other libraries stay as silent as they were. */
    public static final class Provider extends NOP_FallbackServiceProvider {
        @Override
        public ILoggerFactory getLoggerFactory() {
            return name -> name.startsWith(OURS) ? new JdkLogger(name) : NOPLogger.NOP_LOGGER;
        }
    }

    private static final class JdkLogger extends LegacyAbstractLogger {

        private static final long serialVersionUID = 1;

        private final transient Logger target;

        JdkLogger(String name) {
            this.name = name;
            this.target = Logger.getLogger(name);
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
}
