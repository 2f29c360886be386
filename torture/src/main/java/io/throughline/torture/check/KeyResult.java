package io.throughline.torture.check;

import java.util.List;
import java.util.Optional;

/**
 * @param findings of each kind the first; empty unless the verdict is {@link Verdict#VIOLATED}
 * @param stalest among its reads without a Near Cache; empty where none was behind
 * @param stalestNearCached the same among its near-cached reads
 */
record KeyResult(
        String key,
        Verdict verdict,
        List<Finding> findings,
        Optional<StalestRead> stalest,
        Optional<StalestRead> stalestNearCached) {}
