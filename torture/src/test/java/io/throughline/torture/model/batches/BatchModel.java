package io.throughline.torture.model.batches;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import java.util.List;
import java.util.Set;

/** One client whose fallbacks share commits on one shard. */
record BatchModel(Design design, Set<Property> promises) implements Model<State> {

    @Override
    public State begin() {
        return State.begin(design);
    }

    @Override
    public List<Move<State>> next(State state) {
        Steps steps = new Steps(design, state);
        new ClientRules(design).next(state, steps);
        new ShardRules(design).next(state, steps);
        return steps.moves();
    }

    @Override
    public List<Property> broken(State state) {
        return state.broken().stream().filter(promises::contains).toList();
    }
}
