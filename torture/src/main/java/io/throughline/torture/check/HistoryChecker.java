package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks what clients saw against what is promised to them (torture/README.md, "What is checked for whom"). Every key begins
 * absent. Immutable, thread-safe.
 */
public final class HistoryChecker {

    /** States of one key's search before it is given up: some seconds, some hundred MB. */
    public static final int DEFAULT_BOUND = 1_000_000;

    private final Circumstances circumstances;
    private final int bound;

    public HistoryChecker(Circumstances circumstances) {
        this(circumstances, DEFAULT_BOUND);
    }

    /** @param bound after how many states, 1 at least, the search of one key is given up as not decided */
    public HistoryChecker(Circumstances circumstances, int bound) {
        this.circumstances = circumstances;
        this.bound = bound;
    }

    /**
     * @param history all operations on the keys that are to be checked, in any order
     * @param stored what each copy holds of a key at the end, the primary's first; a key that is missing is not checked for it
     */
    public CheckResult check(Collection<Operation> history, Map<String, List<StoredValue>> stored) {
        return check(history, key -> stored.getOrDefault(key, List.of()));
    }

    /** The same, but asks for the copies of one key at a time, because those of a long run would fill the heap. */
    public CheckResult check(Collection<Operation> history, Function<String, List<StoredValue>> stored) {
        Counts counts = new Counts(history);
        Map<String, List<Operation>> ofKey = history.stream()
                .filter(operation -> !(operation.action() instanceof Action.Count))
                .collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        List<KeyResult> results = new ArrayList<>();
        ofKey.forEach((key, operations) -> {
            if (MapName.isHot(key)) {
                results.add(new HotHistory(key, operations, stored.apply(key), circumstances).check());
                return;
            }
            KeyHistory keyHistory = new KeyHistory(key, operations, circumstances);
            results.add(new KeyCheck(keyHistory, stored.apply(key), bound).run());
            counts.add(keyHistory);
        });
        counts.violation().ifPresent(results::add);
        return summed(results);
    }

    private static CheckResult summed(List<KeyResult> keys) {
        return new CheckResult(
                keys.size(),
                (int) keys.stream()
                        .filter(key -> key.verdict() == Verdict.VIOLATED)
                        .count(),
                keys.stream()
                        .filter(key -> key.verdict() == Verdict.NOT_DECIDED)
                        .map(KeyResult::key)
                        .toList(),
                keys.stream().flatMap(key -> key.findings().stream()).toList(),
                stalest(keys, KeyResult::stalest),
                stalest(keys, KeyResult::stalestNearCached));
    }

    private static Optional<StalestRead> stalest(
            List<KeyResult> keys, Function<KeyResult, Optional<StalestRead>> ofKey) {
        return keys.stream()
                .flatMap(key -> ofKey.apply(key).stream())
                .max(Comparator.comparingLong(StalestRead::behind));
    }
}
