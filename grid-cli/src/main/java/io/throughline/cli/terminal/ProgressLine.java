package io.throughline.cli.terminal;

import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;

/**
 * A line that is drawn over itself on a terminal, and a plain line every few seconds elsewhere. Not thread-safe.
 */
public final class ProgressLine {

    private static final int CELLS = 28;
    private static final Duration ON_A_TERMINAL = Duration.ofMillis(100);
    private static final Duration ELSEWHERE = Duration.ofSeconds(5);
    private static final String ERASE_LINE = "\r\u001b[K";

    private final Consumer<String> out;
    private final boolean terminal;
    private final long pauseNanos;
    private final long begun = System.nanoTime();
    private long last = begun;

    public ProgressLine(PrintStream out, boolean terminal) {
        this(text -> out.append(text).flush(), terminal, ON_A_TERMINAL);
    }

    /**
     * @param out writes and flushes a text
     * @param onTerminal the least time between two lines on a terminal
     */
    public ProgressLine(Consumer<String> out, boolean terminal, Duration onTerminal) {
        this.out = out;
        this.terminal = terminal;
        this.pauseNanos = (terminal ? onTerminal : ELSEWHERE).toNanos();
    }

    /** On standard error, where ./grid says whether that is a terminal. */
    public static ProgressLine onStandardError() {
        return new ProgressLine(System.err, Boolean.getBoolean("throughline.terminal"));
    }

    /** @param total 0 where it isn't known */
    public void update(long done, long total, long entries) {
        draw(seconds -> line(done, total, entries));
    }

    /** @param share of all that is done, 0 to 1 */
    public void show(double share, String text) {
        draw(seconds -> bar(Math.min(1, share)) + "  " + text);
    }

    /** What is done now; elsewhere than on a terminal nobody waits for it. */
    public void step(String text) {
        if (terminal) {
            out.accept(ERASE_LINE + text + " …");
        }
    }

    /** Counts the time until the next line from now. */
    public void restart() {
        last = System.nanoTime();
    }

    /** @param line is given the seconds since the line before, and is called only if a line is due */
    public void draw(DoubleFunction<String> line) {
        long now = System.nanoTime();
        if (now - last >= pauseNanos) {
            String text = line.apply((now - last) / 1e9);
            last = now;
            out.accept(terminal ? ERASE_LINE + text : text + System.lineSeparator());
        }
    }

    /** Leaves a clean line behind. */
    public void end() {
        if (terminal) {
            out.accept(ERASE_LINE);
        }
    }

    private String line(long done, long total, long entries) {
        double seconds = Math.max(0.001, (System.nanoTime() - begun) / 1e9);
        String count = String.format(Locale.ROOT, "%,d entries, %,.0f/s", entries, entries / seconds);
        return total <= 0 ? count : bar(Math.min(1, (double) done / total)) + "  " + count;
    }

    private static String bar(double share) {
        int filled = (int) (share * CELLS);
        return "[" + "#".repeat(filled) + "-".repeat(CELLS - filled) + "] "
                + String.format(Locale.ROOT, "%3.0f %%", share * 100);
    }
}
