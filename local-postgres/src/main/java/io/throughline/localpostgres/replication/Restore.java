package io.throughline.localpostgres.replication;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalPostgresException.Code;
import io.throughline.localpostgres.Role;
import io.throughline.localpostgres.folder.FolderFailure;
import io.throughline.localpostgres.folder.TextFile;
import io.throughline.localpostgres.folder.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Replaces the primary's data with a base backup, and recovers that to the end of the WAL. The node comes back at the same address, with
 * a new timeline and empty unlogged tables. The standbys follow it there.
 *
 * <p>No acknowledged write is lost, because the primary is dead before its WAL is taken. An interruption leaves the old data, no data, or
 * a primary that awaits its promotion. {@link Restart} and {@link Failover} recover from each of these.
 */
final class Restore {

    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final Site site;
    private final LiveShard shard;
    private final CloneSource source;
    private final LiveNode primary;
    private final Path data;
    private final Path backup;
    private final Path replaced;

    Restore(Site site, LiveShard shard) {
        this.site = site;
        this.shard = shard;
        this.source = CloneSource.of(site, shard);
        this.primary = source.primary();
        this.data = primary.folder().data();
        this.backup = data.resolveSibling("backup");
        this.replaced = data.resolveSibling("replaced");
    }

    void run() {
        deleteCopies();
        try (Connection connection = primary.connect(Site.MAINTENANCE, ANSWER)) {
            takeBackup(connection);
            shard.changing(this::replace);
            site.tell(primary.id(), "is restored from a base backup");
        } catch (SQLException | LocalPostgresException failure) {
            String what = "could not be restored: " + failure.getMessage();
            site.tell(primary.id(), what);
            Code code = failure instanceof LocalPostgresException known ? known.code() : Code.NO_ANSWER;
            throw new LocalPostgresException(code, primary.id() + " " + what, failure);
        } finally {
            deleteCopies();
        }
    }

    private void deleteCopies() {
        Tree.delete(backup);
        Tree.delete(replaced);
    }

    private void takeBackup(Connection connection) throws SQLException {
        Statements.keepWalForSession(connection);
        Statements.startBackup(connection);
        Tree.copy(data, backup, site.account(), Clone::left);
        TextFile.replaceFor(site.account(), backup.resolve("backup_label"), Statements.stopBackup(connection));
        TextFile.replaceFor(site.account(), backup.resolve("standby.signal"), "");
        Disk.force(backup);
    }

    private void replace() {
        if (!source.remains()
                || shard.rests(primary)
                || !shard.withRole(Role.STALE).isEmpty()) {
            throw new LocalPostgresException(
                    Code.NOT_SAFE, "A node of " + shard.name() + " has failed or is being cloned. Try again later.");
        }
        shard.leaveAlone(primary);
        try {
            primary.postmaster().end();
            swapFolders();
            primary.start();
            // A standby replays all WAL in its folder before it ends its recovery.
            new Failover(site, shard).complete();
        } finally {
            shard.watchAgain(primary);
        }
    }

    private void swapFolders() {
        try {
            Files.move(data, replaced);
            Files.delete(backup.resolve("pg_wal"));
            Files.move(replaced.resolve("pg_wal"), backup.resolve("pg_wal"));
            Files.move(backup, data);
        } catch (IOException failure) {
            throw FolderFailure.of(data, failure);
        }
    }
}
