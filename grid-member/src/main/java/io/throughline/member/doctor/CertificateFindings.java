package io.throughline.member.doctor;

import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.tls.pem.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Checks a member's PEM files, and how long certificates last. Stateless. */
final class CertificateFindings {

    private static final String CHECK = "certificates";
    private static final Duration NOTICE = Duration.ofDays(30);

    private CertificateFindings() {}

    static List<Finding> ofFiles(String subject, Certificates files, Instant now) {
        try {
            if (!Files.exists(files.certificate()) && !Files.exists(files.key())) {
                Instant last = Collections.max(ends(files.authority()));
                return List.of(
                        ofEnd(subject, files.authority().toString(), last, now),
                        new Finding(
                                Level.WARNING,
                                subject,
                                CHECK,
                                files.certificate()
                                        + " and its key do not exist, so no member can start from this folder. Run doctor on the members' machines too"));
            }
            Instant end = files.open().end();
            PasswordFile.refuseOpenTo(files.key());
            Path first = ends(files.authority()).contains(end) ? files.authority() : files.certificate();
            return List.of(ofEnd(subject, first.toString(), end, now));
        } catch (IllegalArgumentException | IOException unusable) {
            return List.of(new Finding(Level.BREAKS_PROMISE, subject, CHECK, String.valueOf(unusable.getMessage())));
        }
    }

    private static List<Instant> ends(Path file) {
        return PemFile.read(file).certificates().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .toList();
    }

    static Finding ofEnd(String subject, String certificate, Instant end, Instant now) {
        if (end.isAfter(now.plus(NOTICE))) {
            return new Finding(Level.FINE, subject, CHECK, certificate + " is valid until " + end);
        }
        boolean expired = end.isBefore(now);
        return new Finding(
                expired ? Level.BREAKS_PROMISE : Level.WARNING,
                subject,
                CHECK,
                certificate + (expired ? " expired at " : " expires at ") + end
                        + ", and from then on nobody can connect. Renew it (docs/operations/security.md#renew-a-certificate)");
    }
}
