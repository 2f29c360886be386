package io.throughline.admin.inspection;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Reports the age of a shard's last base backup, and a stray timeline in its archive. Each is only a warning, because every acknowledged write is still safe. */
final class BackupFinding {

    private static final String CHECK = "backup";

    /** take-backup notes the archive's highest timeline in the catalog. */
    private static final String STRAY_TIMELINE = """
            SELECT highest, upper(lpad(to_hex(highest), 8, '0'))
            FROM pg_db_role_setting, unnest(setconfig) AS setting,
                 LATERAL (SELECT substring(setting FROM '^throughline.archived_timeline=([0-9]{1,9})$')::integer) AS noted (highest)
            WHERE setdatabase = 0 AND setrole = 0 AND highest > ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::integer""";

    private BackupFinding() {}

    static Optional<Finding> ofStrayTimeline(String subject, Connection primary) {
        try {
            return Queries.plain(primary, STRAY_TIMELINE)
                    .first(row -> new Finding(
                            Level.WARNING,
                            subject,
                            "timeline",
                            "the archive has timeline " + row.getInt(1)
                                    + ", which another server has written after a promotion or a restore."
                                    + " A failover could take the same number, and its WAL could then not be archived. Stop that server, delete what"
                                    + " begins with " + row.getString(2)
                                    + " from the archive, and run take-backup (docs/operations/backup.md)"));
        } catch (SQLException refused) {
            return Optional.empty(); // The finding on the backup's age reports that.
        }
    }

    static Finding of(String subject, BaseBackup backup) {
        return switch (backup.state()) {
            case RECENT -> new Finding(Level.FINE, subject, CHECK, backup.reason());
            case OVERDUE -> new Finding(Level.WARNING, subject, CHECK, backup.reason());
            case UNKNOWN ->
                new Finding(Level.FINE, subject, CHECK, backup.reason())
                        .withoutCheckOf("the age of the last base backup");
        };
    }
}
