package io.throughline.admin.inspection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the data folder of a server on this machine by its process, because PostgreSQL shows that setting only to privileged roles. */
public final class DataFolder {

    private DataFolder() {}

    /**
     * A session's process shows the port that it is called from, so a process of the same number on this machine is not mistaken for one on
     * another. Its parent is the server, whose working directory is the data folder (ChangeToDataDir in PostgreSQL's miscinit.c).
     *
     * @throws IOException with the reason and the way out, if the folder cannot be found
     */
    public static Path of(long session, int callingPort) throws IOException {
        long server = ProcessHandle.of(session)
                .filter(process -> String.join(" ", commandLine(session)).contains("(" + callingPort + ")"))
                .flatMap(ProcessHandle::parent)
                .orElseThrow(() -> new IOException("no process on this machine shows the server's data folder."
                        + " Run this where the server runs, and without a proxy, or check the disk yourself"))
                .pid();
        Path folder;
        try {
            folder = Files.readSymbolicLink(Path.of("/proc", Long.toString(server), "cwd"));
        } catch (IOException ofAnotherUser) {
            folder = named(commandLine(server))
                    .orElseThrow(() -> new IOException(
                            "the server runs on this machine, but this user may not see its working directory. Run this as PostgreSQL's system user",
                            ofAnotherUser));
        }
        // -D may name a folder that has only the configuration, and a server in a container has other mounts.
        if (Files.notExists(folder.resolve("postmaster.pid"))) {
            throw new IOException("the server's data is not in " + folder
                    + " here. Run this as PostgreSQL's system user, and in its container if it has one");
        }
        return folder;
    }

    private static Optional<Path> named(List<String> arguments) {
        return arguments.stream()
                .dropWhile(argument -> !argument.equals("-D"))
                .skip(1)
                .findFirst()
                .map(Path::of)
                .filter(Path::isAbsolute);
    }

    /** Empty also where there is no /proc. */
    private static List<String> commandLine(long process) {
        try {
            Path file = Path.of("/proc", Long.toString(process), "cmdline");
            return List.of(Files.readString(file, StandardCharsets.ISO_8859_1).split("\0"));
        } catch (IOException gone) {
            return List.of();
        }
    }
}
