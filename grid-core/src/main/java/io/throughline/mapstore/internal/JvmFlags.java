package io.throughline.mapstore.internal;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;

/** The flags that a JVM needs to run Hazelcast well. */
public final class JvmFlags {

    /**
     * On two cores the common pool has one thread, and then Hazelcast starts a new thread for each callback: 2,700
     * instead of 40,000 puts a second into a map without a store. Every JVM that talks to the grid should have this.
     */
    public static final String COMMON_POOL = "-Djava.util.concurrent.ForkJoinPool.common.parallelism=4";

    /**
     * A member with a larger heap needs a concurrent collector. Entries fill up to 40 % of a heap, and the serial collector takes about
     * 4 ms for each MiB of small ones on a slow core. That makes 1 s here, which is half of the silence for which a member is expelled.
     */
    public static final long LARGEST_SERIAL_HEAP = 640L << 20;

    private static final List<String> ACCESS = List.of(
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    /** Hazelcast uses sun.misc.Unsafe, of which Java would warn. */
    private static final String ALLOW_UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    private static final String END_WHEN_FULL = "-XX:+ExitOnOutOfMemoryError";

    private static final int HAZELCAST_IO_THREADS = 3;

    private JvmFlags() {}

    /** For a client's JVM, such as a command of ./grid. */
    public static List<String> client() {
        return List.of(COMMON_POOL, "-Dhazelcast.phone.home.enabled=false", ALLOW_UNSAFE);
    }

    /** For a member's JVM: a client's flags, the module access that Hazelcast needs, and an exit when the heap is full. */
    public static List<String> member() {
        return Stream.of(client(), ACCESS, List.of(END_WHEN_FULL))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Limits Hazelcast's threads for members that share this machine, since each would assume that it has all cores.
     * Flags that come later on the command line override these.
     *
     * @param members how many share the cores, at least 1
     */
    public static List<String> sharingCores(int members) {
        int cores = Math.max(1, Runtime.getRuntime().availableProcessors() / members);
        return List.of(
                "-Dhazelcast.operation.thread.count=" + cores,
                "-Dhazelcast.io.thread.count=" + Math.min(HAZELCAST_IO_THREADS, cores));
    }

    /** Describes each flag that a member needs and this JVM lacks, with the consequence. */
    public static List<String> missing() {
        List<String> missing = new ArrayList<>();
        if (ForkJoinPool.getCommonPoolParallelism() < 2) {
            missing.add("each callback starts a thread of its own: start the JVM with " + COMMON_POOL);
        }
        Module java = Object.class.getModule();
        Module own = JvmFlags.class.getModule();
        if (!java.isOpen("java.lang", own) || !java.isOpen("sun.nio.ch", own)) {
            missing.add("Hazelcast can't reach into Java, and takes slower ways: start the JVM with "
                    + String.join(" ", ACCESS));
        }
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .noneMatch(argument -> argument.contains("OnOutOfMemoryError"))) {
            missing.add("with a full heap it limps on instead of ending: start the JVM with " + END_WHEN_FULL);
        }
        return missing;
    }
}
