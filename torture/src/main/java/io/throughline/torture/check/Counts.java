package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The count of a whole map includes each key that was present throughout the call, and no key that was absent throughout it. Not
 * thread-safe.
 */
final class Counts {

    /** One answered count, and its bounds from the keys that were added so far. */
    private static final class Bounds {
        private final Operation call;
        private final int counted;
        private int least;
        private int most;

        private Bounds(Operation call) {
            this.call = call;
            this.counted = ((Action.Count) call.action()).entries();
        }
    }

    private final List<Bounds> counts;

    Counts(Collection<Operation> history) {
        counts = history.stream()
                .filter(operation -> operation.action() instanceof Action.Count && operation.outcome() == AnswerKind.OK)
                .map(Bounds::new)
                .toList();
    }

    void add(KeyHistory key) {
        List<Bounds> including = counts.stream()
                .filter(count -> key.key().startsWith(count.call.key()))
                .toList();
        if (including.isEmpty()) {
            return;
        }
        Candidates candidates = new Candidates(key);
        for (Bounds count : including) {
            count.least += candidates.mayBeAbsent(count.call.invoked(), count.call.completed()) ? 0 : 1;
            count.most += candidates.mayBePresent(count.call.invoked(), count.call.completed()) ? 1 : 0;
        }
    }

    /** Returns the first wrong count. Call it after every key has been added. */
    Optional<KeyResult> violation() {
        return counts.stream()
                .filter(count -> count.counted < count.least || count.counted > count.most)
                .findFirst()
                .map(Counts::violation);
    }

    private static KeyResult violation(Bounds count) {
        Operation call = count.call;
        String sentence = "%s is wrong: the map had at least %d and at most %d entries."
                .formatted(Wording.sentence(call), count.least, count.most);
        Finding finding = Finding.seen(Kind.WRONG_COUNT, call.key(), call, sentence, List.of(call));
        return new KeyResult(call.key(), Verdict.VIOLATED, List.of(finding), Optional.empty(), Optional.empty());
    }
}
