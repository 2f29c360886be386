package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.spi.impl.PartitionSpecificRunnable;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import com.hazelcast.spi.impl.operationservice.UrgentSystemOperation;
import com.hazelcast.spi.properties.ClusterProperty;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.PeriodicTask;
import java.io.FileOutputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a partition thread that does not finish its task. Once a second, each thread gets an urgent probe, which overtakes its queue. So
 * a long queue is no hang. The watch counts its own looks, so a pause of the whole JVM is none either. Thread-safe.
 */
final class HungThreads {

    private static final Logger log = LoggerFactory.getLogger(HungThreads.class);

    /**
     * A thread hangs after this long if it gets no processor time, {@linkplain Watched#waitsWithoutTimeout waits without a timeout}, and runs
     * no entry processor. On full cores it would get some time, and every wait for a shard has a timeout.
     */
    private static final int BLOCKED_SECONDS = 10;

    /** Any task hangs after this long, or after twice a longer call timeout. By then, Hazelcast's callers give a silent operation up. */
    private static final int BUSY_SECONDS = 120;

    /** Hazelcast 5.7.0 calls every entry processor through this class. */
    private static final String RUNS_PROCESSORS = "com.hazelcast.map.impl.operation.EntryOperator";

    private volatile Optional<String> hang = Optional.empty();

    /** Says which thread hangs, for as long as it does. */
    Optional<String> hang() {
        return hang;
    }

    void watch(Node node, BooleanSupplier closed) {
        OperationExecutor threads = node.getNodeEngine().getOperationService().getOperationExecutor();
        long longestTask = 2L * node.getProperties().getSeconds(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS);
        // The first partitions belong to one thread each (5.7.0, OperationExecutorImpl.getPartitionThreadId).
        List<Watched> all = IntStream.range(
                        0, Math.min(threads.getPartitionThreadCount(), node.partitionService.getPartitionCount()))
                .mapToObj(partition -> new Watched(threads, partition, Math.max(BUSY_SECONDS, longestTask)))
                .toList();
        // Only an answered probe shows which thread to look at, so the first ones must precede any call that could
        // hang.
        all.forEach(Watched::look);
        PeriodicTask task = new PeriodicTask("looks for hung threads", closed);
        Daemons.start("throughline-hung-threads", () -> {
            while (!closed.getAsBoolean() && node.getState() != NodeState.SHUT_DOWN) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                task.run(() -> {
                    all.forEach(Watched::look);
                    report(all.stream().filter(Watched::hangs).findFirst().orElse(null));
                });
            }
        });
    }

    private void report(@Nullable Watched hung) {
        Thread thread = hung == null ? null : hung.thread;
        if (thread == null) {
            hang = Optional.empty();
        } else if (hang.isEmpty()) {
            String story = "the thread " + thread.getName() + " hangs, so the keys of its partitions are not served";
            Throwable place = new Throwable("The thread stands here.");
            place.setStackTrace(thread.getStackTrace());
            hang = Optional.of(story);
            // The log may be what blocks the thread.
            Daemons.start(
                    "throughline-hang-report",
                    () -> log.error("This member asks to be replaced, because {}.", story, place));
        }
    }

    /** One partition thread. */
    private static final class Watched {

        private final OperationExecutor threads;
        private final int partition;
        private final long longestTask;
        private volatile @Nullable Thread thread;
        private volatile boolean answered = true;
        private long busySeconds;
        private long blockedSeconds;
        private long processorNanos;

        Watched(OperationExecutor threads, int partition, long longestTask) {
            this.threads = threads;
            this.partition = partition;
            this.longestTask = longestTask;
        }

        void look() {
            Thread busy = thread;
            if (answered) {
                answered = false;
                busySeconds = 0;
                blockedSeconds = 0;
                threads.execute(new Probe(this));
            } else if (busy != null) {
                busySeconds++;
                blockedSeconds = isBlocked(busy) ? blockedSeconds + 1 : 0;
            }
        }

        /** The processor time is below zero if the JVM does not measure it. */
        private boolean isBlocked(Thread busy) {
            long before = processorNanos;
            processorNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(busy.threadId());
            if (processorNanos < 0 || processorNanos != before) {
                return false;
            }
            StackTraceElement[] stack = busy.getStackTrace();
            return waitsWithoutTimeout(busy.getState(), stack)
                    && Stream.of(stack).noneMatch(frame -> frame.getClassName().equals(RUNS_PROCESSORS));
        }

        /** A thread in a system call counts as runnable. A socket may have a timeout, and a write to a file or a pipe has none. */
        private static boolean waitsWithoutTimeout(Thread.State state, StackTraceElement[] stack) {
            return state == Thread.State.BLOCKED
                    || state == Thread.State.WAITING
                    || (stack.length > 0 && stack[0].getClassName().equals(FileOutputStream.class.getName()));
        }

        boolean hangs() {
            return blockedSeconds >= BLOCKED_SECONDS || busySeconds >= longestTask;
        }
    }

    private record Probe(Watched watched) implements PartitionSpecificRunnable, UrgentSystemOperation {

        @Override
        public int getPartitionId() {
            return watched.partition;
        }

        @Override
        public void run() {
            watched.thread = Thread.currentThread();
            watched.answered = true;
        }
    }
}
