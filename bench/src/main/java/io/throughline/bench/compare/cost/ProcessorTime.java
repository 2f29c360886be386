package io.throughline.bench.compare.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Processor time of processes from Linux's /proc; 0 elsewhere. Stateless. */
public final class ProcessorTime {

    /** USER_HZ, which Linux has fixed for programs. */
    private static final double TICKS_A_SECOND = 100;

    private static final int PARENT = 1;
    private static final int USER = 11;
    private static final int SYSTEM = 12;
    private static final int CHILDREN_USER = 13;
    private static final int CHILDREN_SYSTEM = 14;

    private ProcessorTime() {}

    /** Seconds that these processes have used so far. */
    public static double of(List<Long> pids) {
        return ofTasks(pids.stream().map(ProcessorTime::folder).toList());
    }

    /** Does the same for the folders of processes or threads. */
    static double ofTasks(List<Path> tasks) {
        return tasks.stream()
                .flatMap(task -> fields(task).stream())
                .mapToDouble(fields -> seconds(fields, USER, SYSTEM))
                .sum();
    }

    /** Returns the folders of a JVM's compiler threads. The JVM's own figure includes the time in which they wait for a core. */
    static List<Path> compilerThreads(long pid) {
        return tasksIn(folder(pid).resolve("task")).stream()
                .filter(thread -> stat(thread).contains(" CompilerThre"))
                .toList();
    }

    /** With their children, those that have ended included: PostgreSQL has a process for each connection. */
    public static double withChildren(List<Long> pids) {
        double seconds = 0;
        for (Path process : tasksIn(Path.of("/proc"))) {
            boolean named = pids.contains(Long.valueOf(process.getFileName().toString()));
            seconds += fields(process)
                    .filter(fields -> named || pids.contains(Long.valueOf(fields[PARENT])))
                    .map(fields -> seconds(fields, USER, SYSTEM) + seconds(fields, CHILDREN_USER, CHILDREN_SYSTEM))
                    .orElse(0.0);
        }
        return seconds;
    }

    private static double seconds(String[] fields, int user, int system) {
        return (Long.parseLong(fields[user]) + Long.parseLong(fields[system])) / TICKS_A_SECOND;
    }

    private static Path folder(long pid) {
        return Path.of("/proc", Long.toString(pid));
    }

    private static List<Path> tasksIn(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry ->
                            Character.isDigit(entry.getFileName().toString().charAt(0)))
                    .toList();
        } catch (IOException e) {
            return List.of(); // It has ended, or this is not Linux.
        }
    }

    private static Optional<String[]> fields(Path task) {
        String stat = stat(task);
        return stat.isEmpty()
                ? Optional.empty()
                : Optional.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
    }

    private static String stat(Path task) {
        try {
            return Files.readString(task.resolve("stat"));
        } catch (IOException e) {
            return ""; // It has ended, or this is not Linux.
        }
    }
}
