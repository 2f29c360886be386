package io.throughline.bench.compare.cost;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** JVMs on this machine whose costs count together. For one thread. */
public final class Jvms implements AutoCloseable {

    private final List<Long> pids;
    private final List<Path> compilers;
    private final List<AllocatedBytes> allocated = new ArrayList<>();

    private Jvms(List<Long> pids) {
        this.pids = List.copyOf(pids);
        this.compilers = pids.stream()
                .flatMap(pid -> ProcessorTime.compilerThreads(pid).stream())
                .toList();
    }

    /** @throws io.throughline.cli.terminal.CommandFailed if one of them can't be asked, here and below */
    public static Jvms of(List<Long> pids) {
        Jvms jvms = new Jvms(pids);
        try {
            pids.forEach(pid -> jvms.allocated.add(AllocatedBytes.of(pid)));
            // What is new to them about being asked is done with then.
            jvms.allocatedBytes();
            return jvms;
        } catch (RuntimeException e) {
            jvms.close();
            throw e;
        }
    }

    Compiling processorTime() {
        return new Compiling(ProcessorTime.ofTasks(compilers), ProcessorTime.of(pids));
    }

    long allocatedBytes() {
        return allocated.stream().mapToLong(AllocatedBytes::total).sum();
    }

    @Override
    public void close() {
        allocated.forEach(AllocatedBytes::close);
    }
}
