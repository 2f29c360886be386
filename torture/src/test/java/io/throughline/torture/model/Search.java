package io.throughline.torture.model;

import io.throughline.torture.model.Model.Move;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/** Breadth first through every state that can be reached, so that what is found has the shortest story. */
public final class Search<S> {

    /**
     * What was found.
     *
     * @param states that were seen
     * @param story how a property was broken, a sentence a step; empty where none was
     * @param broken the property; empty where none was
     */
    public record Found(int states, List<String> story, List<Property> broken) {

        public boolean holds() {
            return broken.isEmpty();
        }
    }

    private final Model<S> model;
    private final Map<S, S> before = new HashMap<>();
    private final Queue<S> open = new ArrayDeque<>();

    public Search(Model<S> model) {
        this.model = model;
    }

    public Found run() {
        S begin = model.begin();
        before.put(begin, begin);
        open.add(begin);
        for (S state = open.poll(); state != null; state = open.poll()) {
            for (Move<S> move : model.next(state)) {
                S next = move.state();
                if (before.putIfAbsent(next, state) == null) {
                    if (!model.broken(next).isEmpty()) {
                        return new Found(before.size(), story(next), model.broken(next));
                    }
                    open.add(next);
                }
            }
        }
        return new Found(before.size(), List.of(), List.of());
    }

    private List<String> story(S end) {
        List<String> story = new ArrayList<>();
        S state = end;
        for (S cause = cause(state); !cause.equals(state); cause = cause(state)) {
            story.add(sentence(cause, state));
            state = cause;
        }
        Collections.reverse(story);
        return story;
    }

    private S cause(S state) {
        S cause = before.get(state);
        if (cause == null) {
            throw new IllegalStateException("a state without a cause");
        }
        return cause;
    }

    private String sentence(S cause, S effect) {
        return model.told(cause).stream()
                .filter(move -> move.state().equals(effect))
                .map(Move::sentence)
                .findFirst()
                .orElseThrow();
    }
}
