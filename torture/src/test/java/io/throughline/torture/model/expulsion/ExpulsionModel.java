package io.throughline.torture.model.expulsion;

import static io.throughline.torture.model.expulsion.Variable.CONDEMNED;
import static io.throughline.torture.model.expulsion.Variable.DECIDED;
import static io.throughline.torture.model.expulsion.Variable.DEPARTED;
import static io.throughline.torture.model.expulsion.Variable.ECHO;
import static io.throughline.torture.model.expulsion.Variable.EXPELLED;
import static io.throughline.torture.model.expulsion.Variable.HEARD_PHASE;
import static io.throughline.torture.model.expulsion.Variable.INTRODUCED;
import static io.throughline.torture.model.expulsion.Variable.LISTED;
import static io.throughline.torture.model.expulsion.Variable.PHASE;
import static io.throughline.torture.model.expulsion.Variable.PHASE_ECHOED;
import static io.throughline.torture.model.expulsion.Variable.RELEASED;
import static io.throughline.torture.model.expulsion.Variable.STAMP;
import static io.throughline.torture.model.expulsion.Variable.TOO_FEW;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One member, whose lease the others renew until they expel it. */
final class ExpulsionModel implements Model<State> {

    private static final int A = 0;
    private static final int B = 1;
    private static final int J = 2;
    private static final int MAJORITY = 2;
    private static final int LAST_PHASE = 3;

    private final Scenario scenario;
    private final Set<Mechanism> missing;
    private final Set<Property> properties;

    ExpulsionModel(Scenario scenario, Set<Mechanism> missing, Set<Property> properties) {
        this.scenario = scenario;
        this.missing = missing;
        this.properties = properties;
    }

    private boolean lacks(Mechanism mechanism) {
        return missing.contains(mechanism);
    }

    @Override
    public State begin() {
        return State.ZERO
                .with(LISTED, A, 1)
                .with(LISTED, B, 1)
                .with(INTRODUCED, A, 1)
                .with(INTRODUCED, B, 1);
    }

    @Override
    public List<Move<State>> next(State state) {
        List<Move<State>> moves = new ArrayList<>();
        moves.add(
                new Move<>("The length of a lease passes.", state.without(STAMP).without(ECHO)));
        if (lacks(Mechanism.CLOCK_RUNS_DURING_A_PAUSE)) {
            moves.add(new Move<>("The length of a lease passes while X is suspended.", state.without(STAMP)));
        }
        for (int judge = 0; judge < State.JUDGES; judge++) {
            if (state.is(LISTED, judge) || state.is(DEPARTED, judge)) {
                beats(state, judge, moves);
                echoes(state, judge, moves);
                verdicts(state, judge, moves);
            }
        }
        expulsion(state, moves);
        int phase = state.get(PHASE, 0);
        if (scenario == Scenario.JOINER) {
            joinAndRemoval(state, moves);
        } else if (phase < LAST_PHASE) {
            moves.add(new Move<>(
                    isExpellable(phase) ? "X sees a member without the lease join." : "X sees that member leave.",
                    state.with(PHASE, 0, phase + 1).without(PHASE_ECHOED)));
        }
        return moves;
    }

    private void beats(State state, int judge, List<Move<State>> moves) {
        if (state.is(CONDEMNED, judge) && !lacks(Mechanism.CONDEMNED_MEMBER_IS_NOT_ECHOED)) {
            return;
        }
        int first = lacks(Mechanism.OVERTAKEN_BEAT_IS_IGNORED) ? 0 : state.get(HEARD_PHASE, judge);
        for (int phase = first; phase <= state.get(PHASE, 0); phase++) {
            State heard = state.with(HEARD_PHASE, judge, phase);
            String says = isExpellable(phase) ? "is expellable." : "is exempt.";
            moves.add(new Move<>(
                    name(judge) + " gets a young beat, which says that X " + says, heard.with(STAMP, judge, 1)));
            moves.add(new Move<>(name(judge) + " gets a late beat, which says that X " + says, heard));
        }
    }

    /** An echo may have left before its sender condemned X. */
    private void echoes(State state, int judge, List<Move<State>> moves) {
        if (!state.is(INTRODUCED, judge) && !lacks(Mechanism.JOINER_WAITS_FOR_THE_OLDEST)) {
            return;
        }
        if (state.is(STAMP, judge)) {
            moves.add(new Move<>("X gets a young echo from " + name(judge) + ".", state.with(ECHO, judge, 1)));
        } else if (lacks(Mechanism.LEASE_COUNTS_FROM_THE_STAMP)) {
            moves.add(new Move<>("X gets a late echo from " + name(judge) + ".", state.with(ECHO, judge, 1)));
        }
        int phase = state.get(PHASE, 0);
        if (!isExpellable(phase) && state.get(HEARD_PHASE, judge) == phase) {
            moves.add(new Move<>(
                    "X learns that " + name(judge) + " knows of its exemption.", state.with(PHASE_ECHOED, judge, 1)));
        }
    }

    private void verdicts(State state, int judge, List<Move<State>> moves) {
        if (!state.is(CONDEMNED, judge)) {
            moves.add(new Move<>(name(judge) + " condemns X.", state.with(CONDEMNED, judge, 1)));
            return;
        }
        if (state.is(LISTED, judge) && (!state.is(STAMP, judge) || lacks(Mechanism.RELEASE_WAITS_FOR_THE_LAST_ECHO))) {
            moves.add(new Move<>(name(judge) + " releases X.", state.with(RELEASED, judge, 1)));
        }
        if (!state.is(DECIDED, 0)) {
            State ended = judge != A && lacks(Mechanism.RELEASE_ENDS_BEFORE_A_PARDON)
                    ? state
                    : state.with(RELEASED, judge, 0);
            moves.add(new Move<>(name(judge) + " pardons X.", ended.with(CONDEMNED, judge, 0)));
        }
    }

    private void expulsion(State state, List<Move<State>> moves) {
        if (state.is(DECIDED, 0)) {
            moves.add(new Move<>("A removes X from its list.", state.with(EXPELLED, 0, 1)));
            return;
        }
        int voters =
                1 + state.count(LISTED) + (lacks(Mechanism.DEPARTED_MEMBER_STILL_COUNTS) ? 0 : state.count(DEPARTED));
        int releases = state.count(RELEASED);
        if (state.is(RELEASED, A)
                && (releases >= MAJORITY || lacks(Mechanism.MAJORITY_MUST_RELEASE))
                && (voters - releases < MAJORITY || lacks(Mechanism.LONGER_LIST_NEEDS_MORE_RELEASES))
                && (isExpellable(state.get(HEARD_PHASE, A)) || lacks(Mechanism.EXEMPT_MEMBER_IS_NOT_EXPELLED))) {
            moves.add(new Move<>(
                    "A counts the releases, and decides to expel X.",
                    state.with(DECIDED, 0, 1).with(TOO_FEW, 0, state.count(LISTED) < MAJORITY ? 1 : 0)));
        }
    }

    private void joinAndRemoval(State state, List<Move<State>> moves) {
        if (!state.is(EXPELLED, 0)) {
            moves.add(new Move<>("A admits J.", state.with(LISTED, J, 1)));
        }
        if (state.is(LISTED, J) && !state.is(INTRODUCED, J)) {
            boolean follows = state.is(RELEASED, A) && !lacks(Mechanism.JOINER_FOLLOWS_A_RELEASE);
            // J has echoed nothing so far, and will never echo the stamp that it has.
            State told = follows ? state.with(CONDEMNED, J, 1).with(STAMP, J, 0) : state;
            moves.add(new Move<>("J gets its first beat from A.", told.with(INTRODUCED, J, 1)));
        }
        if (state.is(LISTED, B)) {
            moves.add(new Move<>(
                    "A removes B, which keeps running.",
                    state.with(LISTED, B, 0).with(RELEASED, B, 0).with(DEPARTED, B, 1)));
        } else {
            moves.add(new Move<>(
                    "X learns that B has been removed.",
                    state.with(DEPARTED, B, 0).with(ECHO, B, 0)));
        }
    }

    @Override
    public List<Property> broken(State state) {
        if (!state.is(EXPELLED, 0)) {
            return List.of();
        }
        List<Property> broken = new ArrayList<>(List.of(Property.NEVER_EXPELLED));
        boolean exempt = !isExpellable(state.get(PHASE, 0))
                && (state.count(PHASE_ECHOED) == state.count(LISTED) || lacks(Mechanism.EXEMPTION_WAITS_FOR_ECHOES));
        if (exempt || 1 + state.count(ECHO) >= MAJORITY) {
            broken.add(Property.NO_LEASE_WHEN_EXPELLED);
        }
        if (state.is(TOO_FEW, 0)) {
            broken.add(Property.MAJORITY_REMAINS);
        }
        broken.retainAll(properties);
        return broken;
    }

    private static boolean isExpellable(int phase) {
        return phase % 2 == 0;
    }

    private static char name(int judge) {
        return "ABJ".charAt(judge);
    }
}
