package io.throughline.torture.moves;

import io.throughline.localmembers.JavaCommand;
import io.throughline.localmembers.OwnSession;
import io.throughline.localmembers.ProcessIdentity;
import io.throughline.mapstore.common.Daemons;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A running {@link MoverProgram}. For one thread at a time. */
final class MoverProcess implements AutoCloseable {

    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=io/throughline/cli/logback.xml");

    private final Process process;
    private final ProcessIdentity identity;
    private final PrintWriter orders;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    MoverProcess(Path settings, Path log) {
        List<String> command = JavaCommand.of(JVM_OPTIONS, List.of(), MoverProgram.class, List.of(settings.toString()));
        try {
            process = new ProcessBuilder(OwnSession.of(command))
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("A mover cannot be started", e);
        }
        identity = ProcessIdentity.of(process.toHandle());
        orders = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        Daemons.start("mover-" + process.pid(), this::read);
    }

    private void read() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(lines::add);
        } catch (IOException | UncheckedIOException e) {
            // The process has been killed.
        }
        lines.add(MoverProgram.BROKEN + "the mover's process has ended");
    }

    void order(String order) {
        orders.println(order);
    }

    String nextLine(Duration patience) throws InterruptedException {
        String line = lines.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        return line == null
                ? MoverProgram.BROKEN + "the mover has been silent for " + patience.toSeconds() + " s"
                : line;
    }

    /** Tells whether the last order is still being carried out. */
    boolean isBusy() {
        return lines.stream().noneMatch(MoverProgram::isLast);
    }

    void pause() {
        identity.pause();
    }

    void resume() {
        identity.resume();
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
