package io.throughline.cli.local;

import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.folder.GridState;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.FileTail;
import io.throughline.localpostgres.Progress;
import io.throughline.localpostgres.internal.LockFile;
import io.throughline.mapstore.json.Json;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A command's side of the {@link RestartFiles}. While it is open, no other command can restart the grid. For one thread. */
public final class RestartRequest implements AutoCloseable {

    private static final long LOOK_EVERY_MILLIS = 100;

    private final RestartFiles files;
    private final long upPid;
    private final LockFile lock;

    private RestartRequest(RestartFiles files, long upPid, LockFile lock) {
        this.files = files;
        this.upPid = upPid;
        this.lock = lock;
    }

    /** @throws CommandFailed if no {@code up} can restart the members now */
    public static RestartRequest open(GridDirectory directory) {
        directory.requireGrid();
        long upPid = readyUp(directory);
        RestartFiles files = new RestartFiles(directory);
        try {
            if (!Files.exists(files.listener())
                    || !Files.readString(files.listener()).equals(Long.toString(upPid))) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "The grid in " + directory
                                + " is run by another command than './grid up' (pid " + upPid
                                + "), which cannot restart its members or change its servers. Nothing was changed. Run './grid down' and './grid up' once.");
            }
            Optional<LockFile> lock = LockFile.take(files.lock());
            if (lock.isEmpty() || Files.exists(files.request()) || Files.exists(files.serversRequest())) {
                lock.ifPresent(LockFile::close);
                throw new CommandFailed(
                        ExitCode.BUSY,
                        "Another restart of the grid in " + directory
                                + " is under way, or a shard is being added or removed. Try again when it has ended.");
            }
            return new RestartRequest(files, upPid, lock.get());
        } catch (IOException e) {
            throw unusable(files, e);
        }
    }

    private static long readyUp(GridDirectory directory) {
        long upPid = FolderLock.holder(directory)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.NOT_RUNNING,
                        "No './grid up' runs the grid in " + directory
                                + ". './grid up' starts it with the current configuration."));
        if (directory
                .state()
                .filter(state -> state.upPid() == upPid && state.phase() == GridState.Phase.RUNNING)
                .isEmpty()) {
            throw new CommandFailed(
                    ExitCode.BUSY,
                    "The grid in " + directory + " is starting or stopping. './grid status' shows when it is ready.");
        }
        return upPid;
    }

    /**
     * Asks for the restart, and returns when it has ended.
     *
     * @param cancelled once it is true, no further member is stopped
     */
    public RestartOutcome send(boolean subscribersReady, Progress progress, BooleanSupplier cancelled)
            throws InterruptedException {
        try {
            for (Path earlier : List.of(files.subscribersReady(), files.cancel(), files.steps(), files.outcome())) {
                Files.deleteIfExists(earlier);
            }
            if (subscribersReady) {
                Files.createFile(files.subscribersReady());
            }
            Files.createFile(files.request());
            follow(progress, cancelled);
            if (!Files.exists(files.outcome())) {
                throw new CommandFailed(
                        ExitCode.FAILED,
                        "'./grid up' ended, or could not report how the restart went. See './grid status' and './grid logs up'.");
            }
            return RestartOutcome.of(Json.MAPPER.readTree(files.outcome().toFile()));
        } catch (IOException e) {
            throw unusable(files, e);
        }
    }

    /** Has {@code up} carry out a {@link RestartFiles#serversRequest}, and returns when it has. */
    void changeServers(String request) throws InterruptedException {
        try {
            Files.deleteIfExists(files.serversAnswer());
            WholeFile.replace(files.serversRequest(), request);
            while (isPending(files.serversRequest())) {
                Thread.sleep(LOOK_EVERY_MILLIS);
            }
            String failure = Files.exists(files.serversAnswer())
                    ? Files.readString(files.serversAnswer())
                    : "'./grid up' has not answered. See './grid logs up', and run this command again.";
            if (!failure.isEmpty()) {
                throw new CommandFailed(ExitCode.FAILED, failure);
            }
        } catch (IOException e) {
            throw unusable(files, e);
        }
    }

    private boolean isPending(Path request) {
        return Files.exists(request) && FolderLock.holder(files.directory()).orElse(0) == upPid;
    }

    private void follow(Progress progress, BooleanSupplier cancelled) throws IOException, InterruptedException {
        FileTail steps = FileTail.fromStart(files.steps());
        boolean underWay = true;
        while (underWay) {
            if (cancelled.getAsBoolean() && !Files.exists(files.cancel())) {
                Files.createFile(files.cancel());
                progress.step("", "ending the restart as soon as no member is missing");
            }
            Thread.sleep(LOOK_EVERY_MILLIS);
            underWay = isPending(files.request());
            steps.read(line -> {
                int tab = line.indexOf('\t');
                progress.step(line.substring(0, Math.max(0, tab)), line.substring(tab + 1));
            });
        }
    }

    private static CommandFailed unusable(RestartFiles files, IOException e) {
        return new CommandFailed(
                ExitCode.FAILED,
                "The files in " + files.folder() + " cannot be used (" + e
                        + "). Run this command as the user who started the grid.",
                e);
    }

    @Override
    public void close() {
        lock.close();
    }
}
