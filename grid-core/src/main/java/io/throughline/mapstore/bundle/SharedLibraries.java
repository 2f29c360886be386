package io.throughline.mapstore.bundle;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.StartRefusedException;

/**
 * Refuses an application's SLF4J or Micrometer if it is too old. The JVM would notice a missing method only when it is first called. Each
 * check looks for the newest part that Throughline or a bundled library uses, because a repackaged jar no longer tells its version.
 */
public final class SharedLibraries {

    private SharedLibraries() {}

    /** @throws StartRefusedException if one of them is too old */
    public static void check() {
        try {
            Class.forName("org.slf4j.event.Level");
        } catch (ClassNotFoundException missing) {
            throw tooOld("SLF4J", "org.slf4j:slf4j-api", "1.7.15", missing);
        }
        try {
            var unused = MeterRegistry.class.getMethod("remove", Meter.class);
        } catch (NoSuchMethodException missing) {
            throw tooOld("Micrometer", "io.micrometer:micrometer-core", "1.1.0", missing);
        }
    }

    private static StartRefusedException tooOld(String library, String artifact, String oldest, Exception missing) {
        return new StartRefusedException(
                "The " + library + " on the class path is too old: Throughline needs " + oldest
                        + " or newer. Name a newer version of " + artifact + " in your build",
                missing);
    }
}
