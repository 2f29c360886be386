package io.throughline.mapstore.cluster;

import io.throughline.mapstore.bundle.JdkLogger;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Logger;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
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

    /** SLF4J chooses its provider only once. If it has done so already, only the bundles still log, through {@code OriginalLoggers}. */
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

    public static final class Provider extends NOP_FallbackServiceProvider {
        @Override
        public ILoggerFactory getLoggerFactory() {
            return JdkLogger.factory();
        }
    }
}
