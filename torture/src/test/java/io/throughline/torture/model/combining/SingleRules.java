package io.throughline.torture.model.combining;

import io.throughline.torture.model.combining.Answer.Outcome;
import io.throughline.torture.model.combining.Run.Decision;
import io.throughline.torture.model.combining.State.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** A call that stores for itself, as every call does without combining. */
record SingleRules(Design design, BiConsumer<String, State> steps) {

    void takeHead(State state) {
        Call call = state.queue().get(0);
        State rest = state.withQueue(state.queue().subList(1, state.queue().size()));
        turnsAway(call).forEach(outcome -> steps.accept("Hazelcast turns a call away", rest.fail(call, outcome)));
        carryOut(rest, call, rest.read());
    }

    /** Returns the ways in which Hazelcast may end a call before its first step. */
    List<Outcome> turnsAway(Call call) {
        List<Outcome> outcomes = new ArrayList<>();
        if (design.allows(Fault.MIGRATION) && !call.repeated()) {
            outcomes.add(Outcome.REPEATED);
        }
        if (design.allows(Fault.REJECTION) && !call.repeated()) {
            outcomes.add(Outcome.REFUSED);
        }
        return outcomes;
    }

    void carryOut(State state, Call call, String input) {
        if (call.writes()) {
            store(state, call, input);
        } else if (call.reads()) {
            steps.accept("A get reads memory, or loads", state.withMemory(input).finish(call, input));
        } else {
            steps.accept("A value fails its check", state.fail(call, Outcome.REFUSED));
        }
    }

    private void store(State state, Call call, String input) {
        State stored = state.store(call, input);
        steps.accept("A single store commits", stored.finish(call, input));
        if (design.allows(Fault.REFUSAL)) {
            steps.accept("A single store is refused", state.fail(call, Outcome.REFUSED));
        }
        if (design.allows(Fault.LOST_ANSWER)) {
            steps.accept("A single store is lost", unknown(state, call));
            steps.accept("A single store commits, and its answer is lost", unknown(stored, call));
        }
        if (turnsAway(call).contains(Outcome.REPEATED)) {
            steps.accept("The partition moves after a single store", unknown(stored, call));
        }
        if (design.allows(Fault.CRASH)) {
            steps.accept("The owner dies after a single store", crash(stored.fail(call, Outcome.UNKNOWN)));
        }
    }

    private static State unknown(State state, Call call) {
        return state.evictLater().fail(call, Outcome.UNKNOWN);
    }

    /** The backup takes over, with the values of the finished calls. */
    static State crash(State state) {
        State next = state;
        for (Decision decision : state.run().waiting()) {
            next = next.fail(decision.call(), Outcome.UNKNOWN);
        }
        return next.withRun(Run.NONE).with(Flag.EVICTION_QUEUED, false).with(Flag.CRASHED, true);
    }
}
