package io.throughline.torture.model.batches;

import io.throughline.torture.model.Model.Move;
import io.throughline.torture.model.batches.State.Draft;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects the steps that are possible in one state. */
final class Steps {

    private final Design design;
    private final State state;
    private final List<Move<State>> moves = new ArrayList<>();

    Steps(Design design, State state) {
        this.design = design;
        this.state = state;
    }

    void add(String sentence, Consumer<Draft> step) {
        Draft next = new Draft(state);
        step.accept(next);
        moves.add(new Move<>(sentence, next.done()));
    }

    /** Adds the step only if the search has this fault, and has not used it yet. */
    void add(Fault fault, String sentence, Consumer<Draft> step) {
        if (design.faults().contains(fault) && !state.happened().contains(fault)) {
            add(sentence, step.andThen(next -> next.happened.add(fault)));
        }
    }

    List<Move<State>> moves() {
        return moves;
    }
}
