package io.throughline.torture.model.combining;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.Call.Kind;
import io.throughline.torture.model.combining.Run.Phase;
import io.throughline.torture.model.combining.State.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;

/** Chooses any sequence of calls on one key, and then takes every step that the rules and the faults allow. */
record CombiningModel(Design design, Set<Property> promises) implements Model<State> {

    @Override
    public State begin() {
        return State.BEGIN;
    }

    @Override
    public List<Move<State>> next(State state) {
        List<Move<State>> moves = new ArrayList<>();
        BiConsumer<String, State> steps = (sentence, next) -> moves.add(new Move<>(sentence, next));
        if (state.is(Flag.STARTED)) {
            work(state, steps);
            disturb(state, steps);
        } else {
            send(state, steps);
        }
        return moves;
    }

    private void send(State state, BiConsumer<String, State> steps) {
        int sent = state.queue().size();
        for (Kind kind : Kind.values()) {
            Call call = new Call(Character.toString('a' + sent), kind, false);
            steps.accept("A client sends " + call, state.enqueue(call).with(Flag.STARTED, sent + 1 == design.calls()));
        }
    }

    private void work(State state, BiConsumer<String, State> steps) {
        SingleRules single = new SingleRules(design, steps);
        RunRules runs = new RunRules(design, steps);
        Run run = state.run();
        if (run.awaitsCommit()) {
            runs.commit(state);
        }
        if (!run.isOver()) {
            if (!run.awaitsCommit() || !design.has(Mechanism.COMMIT_BEFORE_TURNS)) {
                new TurnRules(design, steps, single).takeTurn(state);
            }
        } else if (!state.queue().isEmpty()) {
            single.takeHead(state);
            if (design.combines()) {
                runs.decide(state);
            }
        }
    }

    private void disturb(State state, BiConsumer<String, State> steps) {
        Run run = state.run();
        if (run.isOver() && state.queue().isEmpty()) {
            return;
        }
        State emptied = state.withMemory(null);
        steps.accept("The entry expires, or is evicted to free memory", emptied);
        if (run.isOver() && state.is(Flag.EVICTION_QUEUED)) {
            steps.accept("The queued eviction runs", emptied.with(Flag.EVICTION_QUEUED, false));
        }
        if (design.allows(Fault.CRASH)) {
            steps.accept("The owner dies", SingleRules.crash(state));
        }
        if (design.allows(Fault.NEW_TRIGGER)) {
            steps.accept("A trigger is created", state.with(Flag.WATCHED, true));
        }
        if (design.allows(Fault.STALL) && run.isWritten()) {
            steps.accept("One time to live passes", emptied.withRun(run.in(Phase.WRITTEN_LONG_AGO)));
        }
    }

    @Override
    public List<Move<State>> told(State state) {
        return next(state).stream()
                .map(move -> new Move<>(move.sentence() + effects(state, move.state()), move.state()))
                .toList();
    }

    private static String effects(State before, State after) {
        StringBuilder text = new StringBuilder();
        after.answers().stream()
                .skip(before.answers().size())
                .forEach(answer -> text.append(", so ").append(answer));
        return text + " (memory: " + Objects.requireNonNullElse(after.memory(), "none") + ", row: " + after.row()
                + ").";
    }

    @Override
    public List<Property> broken(State state) {
        return Promises.brokenIn(state).stream()
                .filter(promises::contains)
                .distinct()
                .toList();
    }
}
