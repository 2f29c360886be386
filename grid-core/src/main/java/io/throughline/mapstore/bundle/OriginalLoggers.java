package io.throughline.mapstore.bundle;

import java.util.Map;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLoggerFactory;

/**
 * Takes the place of SLF4J's {@code LoggerFactory} in the bundles, whose calls the build redirects here (pom.xml). Relocated libraries
 * would otherwise log under new names, which the application's log levels do not cover.
 */
public final class OriginalLoggers {

    private static final Map<String, String> ORIGINAL_PACKAGES = Map.of(
            "io.throughline.shaded.hikari", "com.zaxxer.hikari",
            "io.throughline.shaded.flywaydb", "org.flywaydb",
            "io.throughline.shaded.resilience4j", "io.github.resilience4j");

    private OriginalLoggers() {}

    public static Logger getLogger(Class<?> type) {
        return getLogger(type.getName());
    }

    public static Logger getLogger(String name) {
        String original = name;
        for (Map.Entry<String, String> names : ORIGINAL_PACKAGES.entrySet()) {
            original = original.replace(names.getKey(), names.getValue());
        }
        return getILoggerFactory().getLogger(original);
    }

    /** Falls back to java.util.logging if SLF4J 2 has found no provider. An application that has added slf4j-nop wants no log. */
    public static ILoggerFactory getILoggerFactory() {
        ILoggerFactory chosen = chosenFactory();
        boolean lacksProvider = chosen instanceof NOPLoggerFactory
                && hasClass("org.slf4j.helpers.LegacyAbstractLogger")
                && !hasClass("org.slf4j.nop.NOPServiceProvider");
        return lacksProvider ? JdkLogger.factory() : chosen;
    }

    private static boolean hasClass(String name) {
        try {
            Class.forName(name, false, Logger.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** A direct call would be redirected to this very class. */
    private static ILoggerFactory chosenFactory() {
        try {
            return (ILoggerFactory) Class.forName(Logger.class.getName() + "Factory")
                    .getMethod("getILoggerFactory")
                    .invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("SLF4J could not be started", e);
        }
    }
}
