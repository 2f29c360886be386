package io.throughline.localmembers;

import io.throughline.mapstore.internal.JvmFlags;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A garbage collector of the JVM. */
public enum Collector {
    /** Least memory and processor for a heap of some hundred megabytes on one or two cores. */
    SERIAL("-XX:+UseSerialGC"),
    /** Most throughput where there are cores for it. */
    PARALLEL("-XX:+UseParallelGC"),
    /** Shortest pauses of the three for a heap of gigabytes. */
    G1("-XX:+UseG1GC");

    private final String flag;

    Collector(String flag) {
        this.flag = flag;
    }

    /** @param heap as in -Xmx. The JVM itself refuses one that is malformed. */
    static Collector forHeap(String heap) {
        Matcher size = Pattern.compile("(\\d+)([kmgt]?)").matcher(heap.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return G1;
        }
        int power = size.group(2).isEmpty() ? 0 : 1 + "kmgt".indexOf(size.group(2));
        return Double.parseDouble(size.group(1)) * Math.pow(1024, power) <= JvmFlags.LARGEST_SERIAL_HEAP ? SERIAL : G1;
    }

    String flag() {
        return flag;
    }
}
