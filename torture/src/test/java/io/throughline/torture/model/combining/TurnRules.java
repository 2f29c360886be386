package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.Answer.Outcome;
import io.throughline.torture.model.combining.Call.Kind;
import io.throughline.torture.model.combining.Run.Decision;
import io.throughline.torture.model.combining.Run.Phase;
import java.util.function.BiConsumer;

/** How the next call of a run takes its turn. In the product, {@code QueuedCall} does that. */
record TurnRules(Design design, BiConsumer<String, State> steps, SingleRules single) {

    void takeTurn(State before) {
        Run run = before.run();
        Decision decision = run.waiting().get(0);
        Call call = decision.call();
        State state = before.withRun(run.afterTurn());
        single.turnsAway(call)
                .forEach(outcome ->
                        steps.accept("Hazelcast turns a call of the run away", turnAway(state, run, call, outcome)));
        if (run.isWritten() || run.awaitsCommit()) {
            steps.accept("A call takes its turn without a store", age(withoutStore(state, decision), run));
        } else if (call.writes() && run.phase() != Phase.SINGLY) {
            steps.accept(
                    "A write shares the failure of its row",
                    state.fail(call, run.phase() == Phase.UNKNOWN ? Outcome.UNKNOWN : Outcome.REFUSED));
        } else if (call.kind() == Kind.GET
                && !sourceHasFailed(state, decision)
                && design.has(Mechanism.GET_KEEPS_INPUT)) {
            steps.accept("A get answers with its input", state.finish(call, decision.input()));
        } else if (!call.isProcessor() || !design.has(Mechanism.RESULT_KEPT)) {
            single.carryOut(state.breaksIf(call.isProcessor(), Property.PROCESSED_ONCE), call, state.read());
        } else if (sourceHasFailed(state, decision) && design.has(Mechanism.PROCESSOR_NEEDS_STORED_INPUT)) {
            steps.accept("A processor's input was not stored", state.fail(call, Outcome.REFUSED));
        } else {
            single.carryOut(state, call, decision.input());
        }
    }

    private State withoutStore(State state, Decision decision) {
        Call call = decision.call();
        if (call.kind() == Kind.INVALID_SET) {
            boolean overwritten = state.run().waiting().stream()
                    .anyMatch(later -> later.call().writes());
            if (!overwritten || design.has(Mechanism.EVERY_VALUE_CHECKED)) {
                return state.fail(call, Outcome.REFUSED);
            }
        }
        if (call.kind() == Kind.GET
                && sourceHasFailed(state, decision)
                && design.has(Mechanism.GET_NEEDS_FINISHED_WRITE)) {
            return state.fail(call, Outcome.REPEATED);
        }
        // Hazelcast takes a put's old value from the entry that it replaces, if there is one.
        boolean readsAgain =
                (call.kind() == Kind.PUT && state.memory() != null) || !design.has(Mechanism.NO_LOAD_AFTER_COMMIT);
        return state.finish(call, readsAgain ? state.read() : decision.input());
    }

    private State age(State state, Run run) {
        if (run.phase() != Phase.WRITTEN_LONG_AGO) {
            return state;
        }
        State next = design.has(Mechanism.TIME_FROM_BEFORE_COMMIT) ? state.withMemory(null) : state;
        return next.breaksIf(next.memory() != null, Property.NEVER_PROLONGED);
    }

    private State turnAway(State state, Run run, Call call, Outcome hazelcasts) {
        if (call.writes() && run.phase() == Phase.UNKNOWN && design.has(Mechanism.ALL_UNKNOWN)) {
            return state.fail(call, Outcome.UNKNOWN);
        }
        if (!call.writes() || !run.isWritten()) {
            return state.fail(call, hazelcasts);
        }
        if (hazelcasts == Outcome.REPEATED && !design.has(Mechanism.STORED_IS_NOT_REPEATED)) {
            return state.fail(call, hazelcasts);
        }
        return (design.has(Mechanism.EVICTION_AFTER_TURNING_AWAY) ? state.evictLater() : state)
                .fail(call, design.has(Mechanism.STORED_IS_NOT_REFUSED) ? Outcome.UNKNOWN : hazelcasts);
    }

    private static boolean sourceHasFailed(State state, Decision decision) {
        Call source = decision.source();
        return source != null && !state.hasFinished(source);
    }
}
