package io.throughline.cli.transfer.importing;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Knows which lines of an import are in flight, so that one of them can wait for all that stand above it. Thread-safe. */
final class FileOrder {

    private final NavigableSet<Long> inFlight = new TreeSet<>();
    private final Map<Long, Runnable> waiting = new HashMap<>();

    synchronized void begin(long line) {
        inFlight.add(line);
    }

    synchronized boolean isFirst(long line) {
        return inFlight.lower(line) == null;
    }

    /** Runs the task as soon as no earlier line is in flight. The task must not block. */
    synchronized void whenFirst(long line, Runnable task) {
        if (isFirst(line)) {
            task.run();
        } else {
            waiting.put(line, task);
        }
    }

    synchronized void end(long line) {
        inFlight.remove(line);
        if (!inFlight.isEmpty()) {
            Optional.ofNullable(waiting.remove(inFlight.first())).ifPresent(Runnable::run);
        }
    }
}
