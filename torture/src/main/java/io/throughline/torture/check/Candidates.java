package io.throughline.torture.check;

import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a key may have held at some moment of an interval, judged by its writes alone. A value is ruled out if its write began after the
 * interval, or if an acknowledged write came entirely between that write and the interval. Immutable.
 */
final class Candidates {

    /**
     * The key may have been in this state from one moment to another, in ns.
     *
     * @param writer empty for the absence with which every key begins
     */
    private record Span(State state, long from, long to, List<Operation> writer) {}

    private final List<Span> spans = new ArrayList<>();
    private final Ends ends;

    /** Increments are not supported, because the value of one without an answer is unknown. */
    Candidates(KeyHistory history) {
        this.ends = history.ends();
        Overwriting overwriting = new Overwriting(history.steps());
        spans.add(new Span(State.ABSENT, Long.MIN_VALUE, replaced(overwriting, Long.MIN_VALUE), List.of()));
        history.steps()
                .forEach(step -> step.effect()
                        .makes()
                        .ifPresent(state -> spans.add(new Span(
                                state,
                                step.from(),
                                replaced(overwriting, step.to()),
                                List.of(history.operation(step.operation()))))));
    }

    private static long replaced(Overwriting overwriting, long written) {
        return overwriting.firstAfter(written).map(Step::to).orElse(Step.NEVER_OVER);
    }

    boolean mayHold(State value, long from, long to) {
        return values(from, to).anyMatch(value::equals);
    }

    boolean mayBePresent(long from, long to) {
        return values(from, to).findAny().isPresent();
    }

    boolean mayBeAbsent(long from, long to) {
        return written(from, to)
                .anyMatch(state -> state.equals(State.ABSENT) || ends.of(state).earliest() <= to);
    }

    private Stream<State> values(long from, long to) {
        return written(from, to)
                .filter(state -> !state.equals(State.ABSENT) && ends.of(state).latest() >= from);
    }

    /** Returns the writes that may have been the last one, followed by the reader that contradicts them. */
    List<Operation> evidenceAgainst(Operation reader) {
        return Stream.concat(
                        spans(reader.invoked(), reader.completed()).flatMap(span -> span.writer().stream()),
                        Stream.of(reader))
                .distinct()
                .toList();
    }

    private Stream<State> written(long from, long to) {
        return spans(from, to).map(Span::state);
    }

    private Stream<Span> spans(long from, long to) {
        return spans.stream().filter(span -> span.from() <= to && span.to() >= from);
    }
}
