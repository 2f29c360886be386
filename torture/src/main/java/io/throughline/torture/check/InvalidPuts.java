package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import java.util.List;
import java.util.stream.Stream;

/** A put that violates the table's constraint is never acknowledged, even if a later write would have hidden it. */
final class InvalidPuts {

    private InvalidPuts() {}

    static Stream<Finding> in(KeyHistory history) {
        return history.obligations().stream()
                .map(Obligation::operation)
                .filter(operation -> operation.outcome() == AnswerKind.OK
                        && operation.action() instanceof Action.Put put
                        && put.violatesConstraint())
                .map(put -> Finding.seen(
                        Kind.INVALID_ACKNOWLEDGED,
                        history.key(),
                        put,
                        Wording.sentence(put) + " was acknowledged, although the table cannot hold its value.",
                        List.of(put)));
    }
}
