package io.throughline.torture.model.excuses;

import io.throughline.torture.model.Model.Move;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Collects the steps from a state. Sentences are put together only for a story. */
record Steps(boolean told, List<Move<State>> list) {

    void add(State next, Object... words) {
        list.add(new Move<>(
                told ? Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" ")) : "", next));
    }
}
