package io.throughline.torture.model;

import io.throughline.torture.model.Model.Move;
import java.util.ArrayList;
import java.util.List;

/** What can happen next. Sentences are made only for a story, as a search has millions of moves. */
final class Moves {

    private final boolean told;
    private final List<Move<State>> moves = new ArrayList<>();

    private Moves(boolean told) {
        this.told = told;
    }

    static Moves silent() {
        return new Moves(false);
    }

    static Moves told() {
        return new Moves(true);
    }

    // The annotation that is wanted is on no class path of this project.
    @SuppressWarnings("AnnotateFormatMethod")
    void add(State state, String sentence, Object... names) {
        moves.add(new Move<>(told ? sentence.formatted(names) : "", state));
    }

    List<Move<State>> list() {
        return moves;
    }
}
