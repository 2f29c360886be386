package io.throughline.torture.check;

import java.util.List;
import java.util.Optional;

/**
 * What a history was found to be.
 *
 * @param keys how many were checked
 * @param violated keys with a finding
 * @param notDecided keys whose search was given up, by name
 * @param findings of each kind and key the first
 * @param stalest among the reads without a Near Cache; empty where none was behind
 * @param stalestNearCached the same among the near-cached reads
 */
public record CheckResult(
        int keys,
        int violated,
        List<String> notDecided,
        List<Finding> findings,
        Optional<StalestRead> stalest,
        Optional<StalestRead> stalestNearCached) {

    public CheckResult {
        notDecided = List.copyOf(notDecided);
        findings = List.copyOf(findings);
    }

    /** Not decided is never good. */
    public Verdict verdict() {
        if (violated > 0) {
            return Verdict.VIOLATED;
        }
        return notDecided.isEmpty() ? Verdict.GOOD : Verdict.NOT_DECIDED;
    }
}
