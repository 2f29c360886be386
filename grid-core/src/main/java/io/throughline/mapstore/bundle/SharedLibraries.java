package io.throughline.mapstore.bundle;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.mapstore.StartRefusedException;

/**
 * Refuses an application's Hazelcast, SLF4J or Micrometer if it is too old. The JVM would notice a missing method only when it is first
 * called. Each check looks for something that the oldest accepted version introduced, because a repackaged jar no longer tells its version.
 */
public final class SharedLibraries {

    private SharedLibraries() {}

    /**
     * A member needs more of Hazelcast than a client, and checks that before it calls this.
     *
     * @throws StartRefusedException if one of them is too old
     */
    public static void check() {
        require(
                "com.hazelcast:hazelcast",
                "5.5.0",
                () -> Class.forName("com.hazelcast.client.config.ClusterRoutingConfig"));
        require("org.slf4j:slf4j-api", "1.7.15", () -> Class.forName("org.slf4j.event.Level"));
        require("io.micrometer:micrometer-core", "1.1.0", () -> MeterRegistry.class.getMethod("remove", Meter.class));
    }

    private interface Lookup {
        Object find() throws ReflectiveOperationException;
    }

    private static void require(String artifact, String oldest, Lookup introduced) {
        try {
            var unused = introduced.find();
        } catch (ReflectiveOperationException missing) {
            throw new StartRefusedException(
                    "The " + artifact + " on the class path is too old: Throughline needs " + oldest
                            + " or newer. Name a newer version in your build, where it overrides what other libraries bring",
                    missing);
        }
    }
}
