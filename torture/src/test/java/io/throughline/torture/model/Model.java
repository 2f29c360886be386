package io.throughline.torture.model;

import java.util.List;

/** The states and steps that {@link Search} explores. States are immutable, and are compared with {@code equals}. */
public interface Model<S> {

    /** One step, and the state that it leads to. */
    record Move<S>(String sentence, S state) {}

    S begin();

    /** Returns every step that is possible in a state. The sentences may be empty. */
    List<Move<S>> next(S state);

    /** Returns the same steps as {@link #next}, with their sentences. */
    default List<Move<S>> told(S state) {
        return next(state);
    }

    /** Returns the properties that do not hold in a state. */
    List<Property> broken(S state);
}
