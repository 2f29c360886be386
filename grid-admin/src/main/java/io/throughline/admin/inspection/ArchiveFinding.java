package io.throughline.admin.inspection;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.internal.WalArchive;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Reports a primary's archiving. A fault is only a warning, because every acknowledged write is still safe. */
final class ArchiveFinding {

    private static final String CHECK = "archive";

    private ArchiveFinding() {}

    static Finding of(String subject, WalArchive archive) {
        Instant at = archive.lastAt();
        String last = at == null
                ? ""
                : "last archived WAL file is " + archive.lastFile() + ", at " + at.truncatedTo(ChronoUnit.SECONDS);
        return switch (archive.state()) {
            case WORKING -> new Finding(Level.FINE, subject, CHECK, at == null ? archive.reason() : "the " + last);
            case FAILING, OFF ->
                new Finding(Level.WARNING, subject, CHECK, archive.reason() + (at == null ? "" : ". The " + last));
            case UNKNOWN ->
                new Finding(Level.FINE, subject, CHECK, archive.reason()).withoutCheckOf("the archiving of WAL");
        };
    }
}
