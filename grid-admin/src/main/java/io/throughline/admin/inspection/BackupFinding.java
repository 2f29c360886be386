package io.throughline.admin.inspection;

import io.throughline.mapstore.internal.BaseBackup;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;

/** Reports the age of a shard's last base backup. An old one is only a warning, because every acknowledged write is still safe. */
final class BackupFinding {

    private static final String CHECK = "backup";

    private BackupFinding() {}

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
