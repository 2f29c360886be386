package io.throughline.bench.compare.topology;

import io.throughline.localmembers.ProcessIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives the machine to one peer at a time, by pausing the JVMs of all others. An idle JVM would go on compiling, expiring entries and
 * sending heartbeats in another peer's turn. For one thread.
 */
public final class Cores {

    /** Hazelcast takes a pause of two minutes for a jump of the clock, and sets its cluster's time back. */
    private static final Duration WAKE_AFTER = Duration.ofMinutes(1);

    private static final Duration AWAKE_FOR = Duration.ofMillis(300);

    private final Map<ProcessIdentity, Long> pausedAtNanos = new HashMap<>();
    private List<ProcessIdentity> running = List.of();

    /** Pauses the processes that had the cores, resumes these, and returns whether that changed anything. */
    public boolean giveTo(List<ProcessIdentity> next) {
        pause(running.stream().filter(process -> !next.contains(process)).toList());
        boolean changed = !running.equals(next);
        running = List.copyOf(next);
        for (ProcessIdentity process : next) {
            if (pausedAtNanos.remove(process) != null) {
                process.resume();
            }
        }
        wakeLongPaused();
        return changed;
    }

    private void wakeLongPaused() {
        long now = System.nanoTime();
        List<ProcessIdentity> due = pausedAtNanos.entrySet().stream()
                .filter(paused -> now - paused.getValue() > WAKE_AFTER.toNanos())
                .map(Map.Entry::getKey)
                .filter(ProcessIdentity::isAlive)
                .toList();
        if (!due.isEmpty()) {
            due.forEach(ProcessIdentity::resume);
            LockSupport.parkNanos(AWAKE_FOR.toNanos());
            pause(due);
        }
    }

    private void pause(List<ProcessIdentity> processes) {
        long now = System.nanoTime();
        for (ProcessIdentity process : processes) {
            process.pause();
            pausedAtNanos.put(process, now);
        }
    }

    /** Identifies those of the processes that still exist. */
    public static List<ProcessIdentity> identify(List<Long> pids) {
        return pids.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .map(ProcessIdentity::of)
                .toList();
    }
}
