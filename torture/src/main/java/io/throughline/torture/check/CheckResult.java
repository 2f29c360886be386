package io.throughline.torture.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Adds findings that do not come from a key's history. */
    public CheckResult with(List<Finding> more) {
        List<Finding> all = Stream.concat(findings.stream(), more.stream()).toList();
        int violatedKeys = (int) all.stream().map(Finding::key).distinct().count();
        return new CheckResult(keys, violatedKeys, notDecided, all, stalest, stalestNearCached);
    }
}
