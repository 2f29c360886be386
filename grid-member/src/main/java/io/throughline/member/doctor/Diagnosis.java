package io.throughline.member.doctor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import io.throughline.mapstore.json.Json;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/** All that {@link Doctor} found, as text and as JSON. */
public record Diagnosis(List<Finding> findings) {

    private static final Map<Level, String> LABELS = Map.of(
            Level.BREAKS_PROMISE,
            "@|bold,red breaks a promise|@",
            Level.WARNING,
            "@|yellow warning         |@",
            Level.COSTS_SPEED,
            "@|yellow costs speed     |@",
            Level.FINE,
            "@|green fine            |@");

    private static final String NOT_STORED = "@|yellow not stored      |@";

    private static final String STEP = "@|yellow step            |@";
    private static final String NOT_CHECKED = "@|yellow not checked     |@";

    public Diagnosis {
        findings = List.copyOf(findings);
    }

    public boolean keepsPromises() {
        return count(Level.BREAKS_PROMISE) == 0;
    }

    private long count(Level level) {
        return findings.stream().filter(finding -> finding.level() == level).count();
    }

    /** A section for each server, member and file, what is worst first; the last line says how much there is to do, and what is unknown. */
    public void print(PrintWriter out, Ansi ansi) {
        Map<String, List<Finding>> sections = findings.stream()
                .sorted(Comparator.comparing(Finding::level))
                .collect(Collectors.groupingBy(Finding::subject, LinkedHashMap::new, Collectors.toList()));
        findings.stream().map(Finding::subject).distinct().forEach(subject -> {
            out.println(subject);
            for (Finding finding : sections.getOrDefault(subject, List.of())) {
                out.println("  " + ansi.string(label(finding)) + "  " + finding.check() + ": " + finding.text());
            }
        });
        out.println(summary());
        out.flush();
    }

    private static @Nullable String label(Finding finding) {
        if (MemoryOnlyFindings.namesData(finding)) {
            return NOT_STORED;
        }
        if (UpgradeSteps.isStep(finding) && finding.level() == Level.FINE) {
            return STEP;
        }
        return finding.level() == Level.FINE && !finding.checked() ? NOT_CHECKED : LABELS.get(finding.level());
    }

    private String summary() {
        String unchecked = findings.stream()
                .filter(finding -> !finding.checked())
                .map(Finding::unchecked)
                .distinct()
                .collect(Collectors.joining("; "));
        return unchecked.isEmpty()
                ? verdict("All is well.", "No promise is broken", "nothing costs speed.")
                : verdict(
                                "The checks that ran found nothing wrong.",
                                "The checks that ran found no broken promise",
                                "nothing that was checked costs speed.")
                        + " This could not be checked: " + unchecked + ".";
    }

    private String verdict(String withoutFaults, String noneBroken, String noneSlow) {
        long broken = count(Level.BREAKS_PROMISE);
        long slow = count(Level.COSTS_SPEED);
        boolean memoryOnly = findings.stream().anyMatch(MemoryOnlyFindings::namesData);
        long warnings = count(Level.WARNING);
        return broken + slow + warnings == 0 && !memoryOnly
                ? withoutFaults
                : (broken == 0 ? noneBroken : broken + " to mend, as a promise depends on it") + "; "
                        + (slow == 0 ? noneSlow : slow + " that cost" + (slow == 1 ? "s" : "") + " speed.")
                        + (warnings == 0
                                ? ""
                                : warnings == 1 ? " There is 1 warning." : " There are " + warnings + " warnings.")
                        + (memoryOnly ? " Some data is in memory only." : "");
    }

    public ObjectNode toJson() {
        ObjectNode root = Json.object().put("keepsPromises", keepsPromises());
        var array = root.putArray("findings");
        findings.forEach(finding -> array.addObject()
                .put("level", finding.level().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .put("subject", finding.subject())
                .put("check", finding.check())
                .put("checked", finding.checked())
                .put("text", finding.text()));
        return root;
    }
}
