package io.throughline.member.running;

import com.hazelcast.config.Config;
import io.throughline.mapstore.hazelcast.lease.MaxSilence;
import io.throughline.mapstore.internal.JvmFlags;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Judges whether a full garbage collection could silence this member for so long that the others expel it. Stateless. */
final class CollectorFit {

    /** {@link JvmFlags#LARGEST_SERIAL_HEAP} holds for this silence. */
    private static final int USUAL_SILENCE_SECONDS = 2;

    private CollectorFit() {}

    static Optional<String> faultOf(Config hazelcast) {
        List<String> collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .map(GarbageCollectorMXBean::getName)
                .toList();
        Runtime jvm = Runtime.getRuntime();
        return fault(collectors, jvm.maxMemory(), jvm.availableProcessors(), MaxSilence.of(hazelcast));
    }

    /** Only the serial and the parallel collector stop the JVM for the whole heap as a matter of course. */
    static Optional<String> fault(List<String> collectors, long heapBytes, int cores, Duration silence) {
        boolean serial = collectors.contains("MarkSweepCompact");
        long largest =
                JvmFlags.LARGEST_SERIAL_HEAP * (serial ? 1 : cores) * silence.toSeconds() / USUAL_SILENCE_SECONDS;
        if (heapBytes <= largest || !(serial || collectors.contains("PS MarkSweep"))) {
            return Optional.empty();
        }
        return Optional.of(
                "the " + (serial ? "serial" : "parallel") + " collector can stop a heap of " + (heapBytes >> 20)
                        + " MiB for more than " + silence.toSeconds()
                        + " s, and the other members would then expel this one: start the JVM with"
                        + " -XX:+UseG1GC instead, or raise " + MaxSilence.PROPERTY);
    }
}
