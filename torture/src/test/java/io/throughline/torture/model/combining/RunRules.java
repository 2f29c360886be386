package io.throughline.torture.model.combining;

import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.Call.Kind;
import io.throughline.torture.model.combining.Run.Decision;
import io.throughline.torture.model.combining.Run.Phase;
import io.throughline.torture.model.combining.State.Flag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/** How a run is decided and committed. In the product, {@code Run}, {@code RunRow} and {@code SkipGuard} do that. */
record RunRules(Design design, BiConsumer<String, State> steps) {

    /** A run may end after any call. It may also begin with a get, because its head can be a write of another key. */
    void decide(State state) {
        Phase phase = state.is(Flag.WATCHED) ? Phase.DECIDED_DESPITE_TRIGGER : Phase.DECIDED;
        List<Decision> decided = new ArrayList<>();
        List<Call> rest = new ArrayList<>(state.queue());
        String value = state.memory();
        Call source = null;
        for (Call call : state.queue()) {
            if (call.kind() == Kind.DELETE && !design.has(Mechanism.UNBROKEN_RUN)) {
                continue;
            }
            if (call.kind() == Kind.DELETE || (value == null && call.reads() && design.has(Mechanism.KNOWN_INPUT))) {
                return;
            }
            String input = Objects.requireNonNullElse(value, Call.ABSENT);
            decided.add(new Decision(call, input, source));
            rest.remove(call);
            if (call.writes() && design.has(Mechanism.INPUT_FROM_EARLIER_CALL)) {
                value = call.output(input);
                source = call;
            }
            steps.accept(
                    "A run takes " + decided.size() + " of the calls",
                    state.withQueue(List.copyOf(rest)).withRun(new Run(List.copyOf(decided), phase)));
        }
    }

    void commit(State state) {
        List<Decision> writes = state.run().waiting().stream()
                .filter(decision -> decision.call().writes())
                .toList();
        boolean skips = writes.size() > 1;
        if (writes.isEmpty()) {
            steps.accept("The run has nothing to write", in(state, Phase.SINGLY));
            return;
        }
        if (skips && state.is(Flag.WATCHED) && design.has(Mechanism.CATALOG_READ_FOR_EACH_BATCH)) {
            steps.accept("The batch finds the trigger", in(state, Phase.SINGLY));
            return;
        }
        State stored = state.breaksIf(
                skips && state.run().phase() == Phase.DECIDED_DESPITE_TRIGGER, Property.EVERY_VALUE_SEEN);
        for (Decision write : writes) {
            stored = stored.store(write.call(), write.input());
        }
        steps.accept("The run's last value commits", in(stored, Phase.WRITTEN));
        if (design.allows(Fault.LOST_ANSWER)) {
            steps.accept("The run's batch is lost", unknown(state));
            steps.accept("The run's last value commits, and the answer is lost", unknown(stored));
        }
        if (design.allows(Fault.REFUSAL)) {
            refuse(state, skips);
        }
    }

    private void refuse(State state, boolean skips) {
        steps.accept("The shard takes no writes", in(state, Phase.REFUSED));
        boolean singly = skips && design.has(Mechanism.SINGLY_AFTER_REFUSAL);
        steps.accept(
                "PostgreSQL refuses the run's last value",
                singly ? in(state, Phase.SINGLY) : in(state, Phase.REFUSED).breaksIf(skips, Property.OWN_REFUSAL));
    }

    private State unknown(State state) {
        return in(design.has(Mechanism.EVICTION_AFTER_LOST_ANSWER) ? state.evictLater() : state, Phase.UNKNOWN);
    }

    private static State in(State state, Phase phase) {
        return state.withRun(state.run().in(phase));
    }
}
