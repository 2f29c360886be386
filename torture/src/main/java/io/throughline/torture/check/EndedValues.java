package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** No value is seen once it has surely ended, and each row has the end that its write gave it. */
final class EndedValues {

    private EndedValues() {}

    static Stream<Finding> in(KeyHistory history) {
        Stream<Finding> reads = history.sights()
                .filter(sight -> history.ends().of(sight.seen()).latest() < sight.from())
                .filter(sight -> !history.circumstances()
                        .clockShifted()
                        .test(NearCachedReads.backdated(sight.operation(), history.circumstances())))
                .map(sight -> finding(
                        history,
                        sight.operation(),
                        Stream.concat(writer(history, sight.seen()), Stream.of(sight.operation()))
                                .toList()));
        return Stream.concat(reads, blockedClaims(history));
    }

    /** A put-if-absent that fails does not say which value it saw, so it is wrong only if every possible value had ended. */
    private static Stream<Finding> blockedClaims(KeyHistory history) {
        if (history.ends().areNone()) {
            return Stream.empty();
        }
        Candidates candidates = new Candidates(history);
        return history.obligations().stream()
                .filter(each -> each.operation().outcome() == AnswerKind.OK
                        && each.operation().action() instanceof Action.ReplaceIfSame replace
                        && replace.expected() == null
                        && !replace.replaced())
                .filter(each -> !history.circumstances().clockShifted().test(each.operation()))
                .filter(each -> !candidates.mayBePresent(
                        each.steps().get(0).from(), each.operation().completed()))
                .map(each -> finding(history, each.operation(), candidates.evidenceAgainst(each.operation())));
    }

    private static Finding finding(KeyHistory history, Operation seer, List<Operation> shown) {
        String sentence = "%s saw a value that had ended before it began.".formatted(Wording.sentence(seer));
        return Finding.seen(Kind.ENDED_VALUE, history.key(), seer, sentence, shown);
    }

    static Optional<Finding> wrongEnd(KeyHistory history, List<StoredValue> copies) {
        return copies.stream()
                .filter(copy -> copy.value() != null
                        && !history.ends().of(State.of(copy.value())).mayBeAt(copy.end()))
                .findFirst()
                .map(copy -> wrongEnd(
                        history.key(),
                        copy,
                        writer(history, State.of(copy.value())).toList()));
    }

    static Finding wrongEnd(String key, StoredValue copy, List<Operation> shown) {
        String end = copy.end() == StoredValue.NO_END
                ? "never ends"
                : String.format(Locale.ROOT, "ends at %.3f s", copy.end() / 1e9);
        String sentence = "On %s the row of key %s with %s %s, which is not what its write asked for."
                .formatted(copy.copy(), key, Wording.value(copy.value()), end);
        return Finding.stored(Kind.WRONG_END, key, sentence, shown, List.of(copy));
    }

    private static Stream<Operation> writer(KeyHistory history, State value) {
        return new Writers(history).lastWriter(value).map(step -> history.operation(step.operation())).stream();
    }
}
