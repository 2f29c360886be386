package io.throughline.member.doctor;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/** Names the data that no store has. No promise covers such data, so these findings never change the exit code. */
final class MemoryOnlyFindings {

    private static final String SUBJECT = "maps and structures";
    private static final String DATA = "memory-only";
    private static final String SEARCH = "inventory";

    private MemoryOnlyFindings() {}

    static List<Finding> of(Inventory memoryOnly) {
        List<Finding> findings = new ArrayList<>();
        if (!memoryOnly.structures().isEmpty()) {
            findings.add(
                    new Finding(
                            Level.FINE,
                            SUBJECT,
                            DATA,
                            memoryOnly.summary()
                                    + ". This data is lost when the last member stops. Keep what must survive in a stored map"));
        }
        memoryOnly
                .caveat()
                .ifPresent(caveat -> findings.add(
                        new Finding(Level.FINE, SUBJECT, SEARCH, caveat).withoutCheckOf("what is in memory only")));
        return findings.isEmpty()
                ? List.of(new Finding(Level.FINE, SUBJECT, SEARCH, "no data is in memory only"))
                : findings;
    }

    static boolean namesData(Finding finding) {
        return finding.check().equals(DATA);
    }
}
