package io.throughline.admin.inspection;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Whether the disks of a server on this machine have room for its tables, and for what its settings allow the WAL to grow to. */
final class ServerDisk {

    private static final long MEBIBYTE = 1L << 20;
    private static final long LEAST_FOR_TABLES = 1L << 30;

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
            judge(DataFolder.of(row.getLong(1), row.getInt(2)), row.getLong(3) * MEBIBYTE, row.getLong(4) * MEBIBYTE);
        } catch (FileSystemException e) {
            notLookedAt("this user cannot read " + e.getFile()
                    + ", which may be on a disk of its own. Run this as PostgreSQL's system user");
        } catch (IOException e) {
            notLookedAt(String.valueOf(e.getMessage()));
        }
    }

    /** The WAL and each tablespace may be a link to another disk, or a mount. */
    private void judge(Path data, long checkpoint, long kept) throws IOException {
        Path link = data.resolve("pg_wal");
        if (!Files.exists(link)) {
            // Other users cannot enter the folder. The WAL is usually on its disk, so a shortage there is still
            // reported.
            long free = Files.getFileStore(data).getUsableSpace();
            if (free < checkpoint + kept) {
                judgeWal(data, free, checkpoint, kept);
            }
        }
        Path wal = link.toRealPath();
        FileStore ofWal = Files.getFileStore(wal);
        judgeWal(wal, ofWal.getUsableSpace(), checkpoint, kept);
        Set<FileStore> seen = new HashSet<>(Set.of(ofWal));
        try (Stream<Path> tablespaces = Files.list(data.resolve("pg_tblspc"))) {
            for (Path tables : Stream.concat(Stream.of(data), tablespaces).toList()) {
                FileStore disk = Files.getFileStore(tables);
                if (seen.add(disk)) {
                    judgeTables(tables.toRealPath(), disk.getUsableSpace());
                }
            }
        }
    }

    private void judgeTables(Path folder, long free) {
        if (free < LEAST_FOR_TABLES) {
            add(
                    Level.WARNING,
                    "only " + room(folder, free)
                            + ", and writes fail once that disk is full. Make room, or give it a larger one");
        } else {
            add(Level.FINE, room(folder, free));
        }
    }

    private static String room(Path folder, long free) {
        return gibibytes(free) + " are free where " + folder + " is";
    }

    private void judgeWal(Path folder, long free, long checkpoint, long kept) {
        String room = room(folder, free);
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
}
