package io.throughline.admin.inspection;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether a server's disk has room for what its settings allow the WAL to grow to. PostgreSQL tells only superusers where its data
 * is. But if it runs on this machine, its command line does.
 */
public final class ServerDisk {

    private static final long MEBIBYTE = 1L << 20;

    /** Both limits are in MiB there. Without a limit for slots, what there is has to do; {@link ServerSettings} says so. */
    private static final String SERVER = """
            SELECT pg_backend_pid(), inet_client_port(),
                   (SELECT setting::bigint FROM pg_settings WHERE name = 'max_wal_size'),
                   (SELECT greatest(setting::bigint, 0) FROM pg_settings WHERE name = 'max_slot_wal_keep_size')""";

    private final String subject;
    private final List<Finding> findings;

    ServerDisk(String subject, List<Finding> findings) {
        this.subject = subject;
        this.findings = findings;
    }

    void check(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SERVER)) {
            row.next();
            Optional<Path> data = dataFolder(row.getLong(1), row.getInt(2));
            long checkpoint = row.getLong(3) * MEBIBYTE;
            long kept = row.getLong(4) * MEBIBYTE;
            if (data.isEmpty()) {
                notLookedAt("no process on this machine shows the server's data folder."
                        + " Run this where the server runs, and without a proxy, or check the disk yourself");
            } else {
                judge(data.get(), checkpoint, kept);
            }
        }
    }

    private void judge(Path data, long checkpoint, long kept) {
        long free;
        try {
            FileStore disk = Files.getFileStore(data);
            free = disk.getUsableSpace();
        } catch (IOException e) {
            notLookedAt("this user can't: " + e);
            return;
        }
        String room = gibibytes(free) + " are free where " + data + " is";
        if (free < checkpoint) {
            add(
                    Level.BREAKS_PROMISE,
                    room + ", and max_wal_size alone is " + gibibytes(checkpoint)
                            + ": once the disk is full the server stops. Make room, or give it a larger one");
        } else if (free < checkpoint + kept) {
            add(
                    Level.COSTS_SPEED,
                    room + ", and with a standby away the WAL may take " + gibibytes(checkpoint + kept)
                            + " (max_wal_size, max_slot_wal_keep_size). Make room, or lower the second");
        } else {
            add(Level.FINE, room);
        }
    }

    private void notLookedAt(String reason) {
        findings.add(new Finding(Level.FINE, subject, "disk", "not looked at, as " + reason)
                .withoutCheckOf("a server's free disk space"));
    }

    private void add(Level level, String text) {
        findings.add(new Finding(level, subject, "disk", text));
    }

    private static String gibibytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f GiB", bytes / (double) (1L << 30));
    }

    /**
     * A session's process shows the port that it is called from, so no process of the same number on this machine is taken for one
     * of another machine's. Its parent is the server, started as {@code postgres -D FOLDER}.
     */
    public static Optional<Path> dataFolder(long session, int callingPort) {
        return commandLine(session)
                .filter(title -> String.join(" ", title).contains("(" + callingPort + ")"))
                .flatMap(title -> ProcessHandle.of(session).flatMap(ProcessHandle::parent))
                .flatMap(server -> commandLine(server.pid()))
                .filter(arguments -> arguments.indexOf("-D") >= 0 && arguments.indexOf("-D") + 1 < arguments.size())
                .map(arguments -> Path.of(arguments.get(arguments.indexOf("-D") + 1)));
    }

    /** Empty also where there is no /proc. */
    private static Optional<List<String>> commandLine(long process) {
        try {
            Path file = Path.of("/proc", Long.toString(process), "cmdline");
            return Optional.of(
                    List.of(Files.readString(file, StandardCharsets.ISO_8859_1).split("\0")));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
