package io.throughline.cli.local;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The side of {@code up} of the {@link RestartFiles}. For one thread. */
public final class RestartListener {

    private static final Logger log = LoggerFactory.getLogger(RestartListener.class);
    private static final long LOOK_EVERY_NANOS = 100_000_000L;

    private final GridParts parts;
    private final GridWatch watch;
    private final Progress progress;
    private final RestartFiles files;

    /** Commands can leave their requests from now on. */
    public RestartListener(GridParts parts, GridWatch watch, Progress progress) {
        this.parts = parts;
        this.watch = watch;
        this.progress = progress;
        this.files = new RestartFiles(parts.directory());
        try {
            Files.createDirectories(files.folder());
            Files.deleteIfExists(files.request());
            Files.deleteIfExists(files.serversRequest());
            Files.writeString(
                    files.listener(), Long.toString(ProcessHandle.current().pid()));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, files.folder() + " cannot be written: " + e, e);
        }
    }

    /** Carries out requests until the grid is to stop. */
    public void serveUntil(StopRequest stop) {
        while (!stop.isMade() && !Thread.currentThread().isInterrupted()) {
            try {
                if (Files.exists(files.request())) {
                    restart(stop);
                }
                if (Files.exists(files.serversRequest())) {
                    changeServers();
                }
                // A failed restart leaves the spare running until the watch has brought the missing member back.
                parts.members().stopSpareIfAllAreReady(progress);
            } catch (IOException | RuntimeException e) {
                log.warn("a request to the supervisor of {} failed, and the grid keeps running", parts.directory(), e);
            }
            LockSupport.parkNanos(LOOK_EVERY_NANOS);
        }
    }

    private void restart(StopRequest stop) throws IOException {
        // CREATE_NEW keeps a request that could not be deleted from being carried out twice.
        try (Writer steps = Files.newBufferedWriter(files.steps(), StandardOpenOption.CREATE_NEW)) {
            PrintWriter lines = new PrintWriter(steps, true);
            Progress both = (place, step) -> {
                progress.step(place, step);
                lines.println(place + "\t" + step);
            };
            RestartOutcome outcome = new RollingRestart(
                            parts, watch, both, () -> Files.exists(files.cancel()), stop::isMade)
                    .run(Files.exists(files.subscribersReady()));
            progress.step("", outcome.text());
            Files.writeString(files.outcome(), outcome.toJson().toString());
        } finally {
            Files.deleteIfExists(files.request());
        }
    }

    private void changeServers() throws IOException {
        try {
            String request = Files.readString(files.serversRequest());
            String shard = request.substring(request.indexOf(' ') + 1);
            if (request.startsWith("delete ")) {
                parts.deleteServers(shard);
                progress.step(shard, "its servers are stopped and deleted");
            } else {
                parts.startServers(shard);
            }
            Files.writeString(files.serversAnswer(), "");
        } catch (LocalPostgresException | CommandFailed e) {
            Files.writeString(files.serversAnswer(), String.valueOf(e.getMessage()));
        } finally {
            Files.deleteIfExists(files.serversRequest());
        }
    }
}
