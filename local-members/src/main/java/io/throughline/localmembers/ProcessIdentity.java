package io.throughline.localmembers;

import io.throughline.mapstore.common.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Identifies a process by its pid and its start time, because the system reuses the pid of a process that has ended. A signal to a
 * process that has ended does nothing.
 *
 * @param started as the operating system tells it, in its own resolution (10 ms on Linux)
 */
public record ProcessIdentity(long pid, Instant started) {

    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    /** @throws IllegalStateException if the process is gone */
    public static ProcessIdentity of(ProcessHandle process) {
        return new ProcessIdentity(
                process.pid(),
                process.info()
                        .startInstant()
                        .orElseThrow(() -> new IllegalStateException("process " + process.pid() + " is gone")));
    }

    public boolean isAlive() {
        return running().isPresent();
    }

    /** SIGTERM: asks it to end in order. */
    public void terminate() {
        running().ifPresent(ProcessHandle::destroy);
    }

    /** SIGKILL: it runs no further instruction. */
    public void kill() {
        running().ifPresent(ProcessHandle::destroyForcibly);
    }

    /**
     * SIGSTOP: it stands still, its connections stay open. Linux gives the signal to one thread, and the others run on until that one
     * gets a processor. So this waits, for at most 10 s, until {@code /proc} shows no thread that still runs.
     */
    public void pause() {
        signal("STOP");
        Deadline deadline = Deadline.after(STOP_WITHIN);
        while (isAlive()
                && anyThreadRuns()
                && !deadline.hasPassed()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
        }
    }

    /** SIGCONT: it goes on as if nothing had been. */
    public void resume() {
        signal("CONT");
    }

    /** True if it ended within this time. */
    public boolean awaitEnd(Duration timeout) {
        Optional<ProcessHandle> process = running();
        if (process.isEmpty()) {
            return true;
        }
        try {
            process.get().onExit().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return !isAlive();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return !isAlive();
        } catch (ExecutionException e) {
            throw new IllegalStateException("can't wait for process " + pid, e);
        }
    }

    private Optional<ProcessHandle> running() {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(process ->
                        process.info().startInstant().map(started::equals).orElse(false))
                .filter(process -> !isZombie());
    }

    /** A zombie has ended, but its parent has not reaped it. It stays for ever if the init process does not reap orphans. */
    private boolean isZombie() {
        return state(Path.of("/proc", Long.toString(pid))).equals("Z");
    }

    /** Whether a thread is running (R), sleeping (S) or waiting for the disk (D), and so has neither stopped nor ended. */
    private boolean anyThreadRuns() {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.map(ProcessIdentity::state).anyMatch(Set.of("R", "S", "D")::contains);
        } catch (IOException | UncheckedIOException e) {
            return false; // no such folder outside Linux, or just gone
        }
    }

    /** The letter for the state of a process or thread, or an empty string where {@code /proc} has no such entry. */
    private static String state(Path entry) {
        try {
            String stat = Files.readString(entry.resolve("stat"), StandardCharsets.ISO_8859_1);
            int letter = stat.lastIndexOf(") ") + 2;
            return letter < 2 ? "" : stat.substring(letter, letter + 1);
        } catch (IOException e) {
            return "";
        }
    }

    private void signal(String name) {
        if (!isAlive()) {
            return;
        }
        try {
            Process kill = new ProcessBuilder("/bin/sh", "-c", "kill -s " + name + " " + pid)
                    .redirectErrorStream(true)
                    .start();
            String complaint = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (kill.waitFor() != 0 && isAlive()) {
                throw new IllegalStateException("can't send SIG" + name + " to process " + pid + ": " + complaint);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't send SIG" + name + " to process " + pid, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
