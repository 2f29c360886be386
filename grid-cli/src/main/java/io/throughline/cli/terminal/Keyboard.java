package io.throughline.cli.terminal;

import io.throughline.mapstore.common.Deadline;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads single keys from the terminal, without Enter and without echo. The terminal gets its settings back when this is closed, and
 * when a signal ends the JVM. Without a terminal, or in the background, no key is ever pressed.
 */
public final class Keyboard implements AutoCloseable {

    private static final long POLL_MILLIS = 50;

    private final Thread atExit = new Thread(this::restore, "restore-terminal");
    private @Nullable String original;
    private boolean restored;

    private Keyboard() {}

    public static Keyboard open() {
        Keyboard keyboard = new Keyboard();
        Runtime.getRuntime().addShutdownHook(keyboard.atExit);
        return keyboard;
    }

    /** Waits until one of these keys is pressed or the time is over, and returns whether one was. */
    public boolean await(String keys, Duration time) throws InterruptedException {
        Deadline deadline = Deadline.after(time);
        // Each time, because a shell puts its own settings back when the user suspends the command.
        if (takeKeys()) {
            try (InputStream terminal = new FileInputStream(Stty.TERMINAL)) {
                while (!deadline.hasPassed()) {
                    if (terminal.available() == 0 || !isInForeground()) {
                        Thread.sleep(POLL_MILLIS);
                    } else if (keys.indexOf(terminal.read()) >= 0) {
                        return true;
                    }
                }
            } catch (IOException terminalIsGone) {
                // The rest of the time is waited for below.
            }
        }
        TimeUnit.NANOSECONDS.sleep(deadline.nanosLeft());
        return false;
    }

    private synchronized boolean takeKeys() {
        if (restored || !isInForeground()) {
            return false;
        }
        if (original == null) {
            original = Stty.run("-g").orElse(null);
        }
        return original != null && Stty.run("-icanon", "-echo", "min", "1").isPresent();
    }

    private synchronized void restore() {
        if (!restored && original != null && isInForeground()) {
            Stty.run(original);
        }
        restored = true;
    }

    /**
     * The system stops a process that reads or sets the terminal from the background, as under {@code timeout}. In proc_pid_stat(5),
     * the process group and the terminal's foreground group are the third and sixth field after the name.
     */
    private static boolean isInForeground() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[2].equals(fields[5]);
        } catch (IOException notLinux) {
            return true;
        }
    }

    @Override
    public void close() {
        restore();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // The hook finds nothing left to do.
        }
    }
}
