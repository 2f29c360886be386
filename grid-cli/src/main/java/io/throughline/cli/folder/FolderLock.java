package io.throughline.cli.folder;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.internal.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/** Holds a grid's folder for one {@code up} at a time, whose pid stands in the locked file. */
public final class FolderLock implements AutoCloseable {

    private final LockFile lock;

    private FolderLock(LockFile lock) {
        this.lock = lock;
    }

    /** @throws CommandFailed if another has it, in this process or another */
    public static FolderLock take(GridDirectory directory) {
        Path file = directory.lockFile();
        try {
            Optional<LockFile> lock = LockFile.take(file);
            if (lock.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.BUSY,
                        "Another ./grid (pid " + pidIn(file) + ") holds the grid in " + directory
                                + ". See './grid status', stop it with './grid down', or name another folder with"
                                + " --dir.");
            }
            lock.get().write(Long.toString(ProcessHandle.current().pid()));
            return new FolderLock(lock.get());
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, file + " can't be locked: " + e, e);
        }
    }

    /** The process that holds the folder; empty where none does. */
    public static OptionalLong holder(GridDirectory directory) {
        Path file = directory.lockFile();
        if (!Files.exists(file)) {
            return OptionalLong.empty();
        }
        try {
            Optional<LockFile> free = LockFile.take(file);
            free.ifPresent(LockFile::close);
            return free.isPresent() ? OptionalLong.empty() : OptionalLong.of(pidIn(file));
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, file + " can't be opened: " + e, e);
        }
    }

    /** 0 where it isn't written yet. */
    private static long pidIn(Path file) throws IOException {
        if (LockFile.isHeldByThisJvm(file)) {
            return ProcessHandle.current().pid();
        }
        try {
            return Long.parseLong(Files.readString(file).strip());
        } catch (IOException | NumberFormatException notYetWritten) {
            return 0;
        }
    }

    @Override
    public void close() {
        lock.close();
    }
}
