package io.throughline.mapstore.batch;

import org.slf4j.LoggerFactory;

/** Knows whether the process has an OpenTelemetry API that {@link BatchSpans} can use. That class cannot even be loaded without one. */
final class Tracing {

    static final boolean AVAILABLE = isAvailable();

    private Tracing() {}

    /** Before 1.57, asking for the global OpenTelemetry would set it for good. */
    private static boolean isAvailable() {
        try {
            var unused =
                    Class.forName("io.opentelemetry.api.GlobalOpenTelemetry").getMethod("isSet");
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        } catch (NoSuchMethodException | LinkageError older) {
            LoggerFactory.getLogger(Tracing.class)
                    .info("writes are not traced: that takes opentelemetry-api 1.57 or newer");
            return false;
        }
    }
}
