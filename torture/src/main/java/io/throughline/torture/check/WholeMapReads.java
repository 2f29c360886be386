package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.List;
import java.util.stream.Stream;

/**
 * A whole-map call includes every write that was acknowledged before it began, whatever faults have struck.
 *
 * <p>These reads are not part of the search for an order. They read rows, and a row is written before memory is and may reach a standby
 * before the primary shows it. So such a call may see a write that is under way, and a later read may still miss that write.
 */
final class WholeMapReads {

    private WholeMapReads() {}

    static Stream<Finding> in(KeyHistory history) {
        List<Operation> reads = history.obligations().stream()
                .map(Obligation::operation)
                .filter(operation -> operation.call().readsWholeMap()
                        && operation.outcome() == AnswerKind.OK
                        && operation.action() instanceof Action.Get)
                .toList();
        if (reads.isEmpty()) {
            return Stream.empty();
        }
        Candidates candidates = new Candidates(history);
        return reads.stream()
                .filter(read -> !isPossible(read, candidates))
                .map(read -> Finding.seen(
                        Kind.WRONG_WHOLE_MAP_READ,
                        history.key(),
                        read,
                        "%s saw what key %s held at no moment of the call."
                                .formatted(Wording.sentence(read), history.key()),
                        candidates.evidenceAgainst(read)));
    }

    private static boolean isPossible(Operation read, Candidates candidates) {
        String seen = ((Action.Get) read.action()).seen();
        return seen == null
                ? candidates.mayBeAbsent(read.invoked(), read.completed())
                : candidates.mayHold(State.of(seen), read.invoked(), read.completed());
    }
}
