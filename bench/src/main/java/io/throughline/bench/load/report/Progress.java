package io.throughline.bench.load.report;

import io.throughline.bench.load.generator.LoadStep;
import io.throughline.bench.load.generator.Stream;
import io.throughline.cli.terminal.ProgressLine;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Shows the load as it goes. Rates and percentiles are of the time since the line before. Not thread-safe. */
public final class Progress {

    private static final Duration ON_A_TERMINAL = Duration.ofMillis(500);

    private final PrintWriter out;
    private final ProgressLine shown;
    private DirectShare lastPuts = DirectShare.NONE;
    private DirectShare lastGets = DirectShare.NONE;

    public Progress(PrintWriter out, boolean terminal) {
        this.out = out;
        this.shown = new ProgressLine(text -> out.append(text).flush(), terminal, ON_A_TERMINAL);
    }

    /** A step begins. */
    public void begin() {
        shown.restart();
        lastPuts = DirectShare.NONE;
        lastGets = DirectShare.NONE;
    }

    /** Call often; it writes when it is time to. */
    public void update(LoadStep step) {
        shown.draw(seconds -> line(step, seconds));
    }

    private String line(LoadStep step, double seconds) {
        DirectShare puts = counts(step.puts());
        DirectShare gets = counts(step.gets());
        long backlog = step.puts().backlog() + step.gets().backlog();
        String line = String.format(
                Locale.ROOT,
                "%5.0f s  puts %s  gets %s  in flight %,d%s%s",
                step.seconds(),
                lately(step, step.puts(), puts.since(lastPuts), seconds),
                lately(step, step.gets(), gets.since(lastGets), seconds),
                (long) step.puts().inFlight() + step.gets().inFlight(),
                backlog == 0 ? "" : String.format(Locale.ROOT, "  backlog %,d", backlog),
                failed(step.puts(), step.gets()));
        lastPuts = puts;
        lastGets = gets;
        return line;
    }

    private static DirectShare counts(Stream stream) {
        return new DirectShare(stream.tally().direct(), stream.tally().succeeded());
    }

    private static String lately(LoadStep step, Stream stream, DirectShare counts, double seconds) {
        return String.format(
                Locale.ROOT,
                "%,.0f/s p99 %s%s",
                counts.succeeded() / seconds,
                milliseconds(stream.tally().latencies().lately().p99()),
                step.canGoDirect() ? String.format(Locale.ROOT, " direct %.0f %%", 100 * counts.share()) : "");
    }

    private static String failed(Stream puts, Stream gets) {
        long failed = puts.tally().failures().total() + gets.tally().failures().total();
        return failed == 0 ? "" : String.format(Locale.ROOT, "  failed %,d", failed);
    }

    static String milliseconds(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f ms" : value < 100 ? "%.1f ms" : "%,.0f ms", value);
    }

    /** A line of its own, above what follows. */
    public void say(String line) {
        end();
        out.println(line);
        out.flush();
    }

    /** Leaves a clean line behind. */
    public void end() {
        shown.end();
    }
}
