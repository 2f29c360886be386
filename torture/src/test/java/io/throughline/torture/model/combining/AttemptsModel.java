package io.throughline.torture.model.combining;

import io.throughline.torture.model.Model;
import io.throughline.torture.model.Property;
import io.throughline.torture.model.combining.AttemptState.Fact;
import io.throughline.torture.model.combining.AttemptState.Put;
import io.throughline.torture.model.combining.AttemptState.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Attempts that share a run's commit, beside their fallbacks. A client may give its attempt up at any moment, however far the member has
 * come, so this covers every slow or lost answer. The fallbacks judge the row as all releases do ({@code Verdict}).
 */
record AttemptsModel(int puts, Set<AttemptMechanism> missing, Set<Property> promises) implements Model<AttemptState> {

    private static final int LAST_TIME = 2;

    @Override
    public AttemptState begin() {
        return AttemptState.BEGIN;
    }

    @Override
    public List<Move<AttemptState>> next(AttemptState state) {
        List<Move<AttemptState>> moves = new ArrayList<>();
        BiConsumer<String, AttemptState> steps = (sentence, next) -> moves.add(new Move<>(sentence + ".", next));
        if (state.now() < LAST_TIME && !state.puts().isEmpty()) {
            steps.accept("More than the margin passes", state.later());
        }
        if (state.puts().size() < puts) {
            for (Way way : Way.values()) {
                steps.accept("Put " + state.puts().size() + " is sent as " + way, state.send(way));
            }
        }
        for (int put = 0; put < state.puts().size(); put++) {
            if (state.put(put).way() != Way.PLAIN && !state.put(put).is(Fact.ENDED)) {
                fallBack(state, put, steps);
                if (!state.disturbed()) {
                    steps.accept(
                            "Attempt " + put + " is delivered again",
                            state.disturb().note(put, Fact.DELIVERED_TWICE).enqueue(put));
                }
            }
        }
        if (state.unanswered().isEmpty()) {
            for (int size = 1; size <= state.queue().size() && (size == 1 || mayJoin(state, size - 1)); size++) {
                commit(state, size, steps);
            }
        } else {
            takeTurn(state, steps);
        }
        return moves;
    }

    private boolean has(AttemptMechanism mechanism) {
        return !missing.contains(mechanism);
    }

    private boolean mayJoin(AttemptState state, int place) {
        Put before = state.put(state.queue().get(place - 1));
        Put next = state.put(state.queue().get(place));
        if (before.way() == Way.PLAIN) {
            return false; // CombiningModel has the runs of plain writes.
        }
        boolean forwarded = before.way() == Way.FORWARDED || next.way() == Way.FORWARDED;
        return (!forwarded || !has(AttemptMechanism.FORWARDED_ATTEMPT_STAYS_OUT))
                && (next.way() != Way.PLAIN || !has(AttemptMechanism.NO_PLAIN_WRITE_AFTER_ATTEMPT))
                && (hasWaited(state, place - 1) || !has(AttemptMechanism.ONLY_OLD_ATTEMPTS_OVERWRITTEN));
    }

    /** The member counts from a delivery's arrival, which is no earlier than the sending of any put before it in the queue. */
    private static boolean hasWaited(AttemptState state, int place) {
        int put = state.queue().get(place);
        int newestBefore =
                state.put(put).is(Fact.DELIVERED_TWICE) ? state.puts().size() - 1 : put;
        return state.put(newestBefore).sent() < state.now();
    }

    private void commit(AttemptState before, int size, BiConsumer<String, AttemptState> steps) {
        List<Integer> queued = before.queue().subList(0, size);
        List<Integer> run = has(AttemptMechanism.ID_ONCE_IN_A_RUN)
                ? queued.stream().distinct().toList()
                : queued;
        AttemptState state =
                before.withQueues(before.queue().subList(size, before.queue().size()), List.of());
        int last = run.get(run.size() - 1);
        boolean overlaps = run.stream().anyMatch(state.row()::remembers);
        if (state.put(last).way() == Way.PLAIN) {
            steps.accept("The plain value of " + run + " commits", store(state, run));
        } else if (state.row().remembers(last)) {
            // Otherwise the calls store singly, which the runs of one call cover.
            if (run.size() == 1 || !has(AttemptMechanism.REPEATED_IS_NOT_SHARED)) {
                steps.accept(
                        "The row has taken " + last + " before, and " + run + " hear that",
                        run.stream().reduce(state, AttemptState::acknowledge, (one, other) -> other));
            }
        } else if (state.row().notBefore() >= last) {
            steps.accept("The row rejects " + run + " as late", state);
        } else if (!overlaps || !has(AttemptMechanism.EACH_ID_CHECKED)) {
            steps.accept("The last value of " + run + " commits", record(before, store(state, run), run));
        }
    }

    /** The attempts that the row would have rejected alone take no turn, so nothing shows their values. */
    private AttemptState store(AttemptState before, List<Integer> run) {
        List<Integer> timely = run.stream()
                .filter(put -> before.put(put).way() == Way.PLAIN
                        || before.row().notBefore() < put
                        || !has(AttemptMechanism.EACH_DEADLINE_JUDGED))
                .toList();
        AttemptState state = before.withQueues(before.queue(), timely);
        for (int number : timely) {
            Put put = state.put(number);
            boolean asWithoutRuns = put.is(Fact.DELIVERED_TWICE)
                    && before.put(number).is(Fact.SHOWN)
                    && !before.row().remembers(number);
            state = state.breaksIf(put.is(Fact.SHOWN) && !asWithoutRuns, Property.ONCE)
                    .breaksIf(put.is(Fact.ENDED) && !put.is(Fact.SHOWN), Property.NOTHING_LATE)
                    .show(number);
        }
        return state;
    }

    private AttemptState record(AttemptState before, AttemptState stored, List<Integer> run) {
        // A later time would spare the attempts their wait, but would also vouch for puts that are sent after the
        // commit.
        int time =
                has(AttemptMechanism.TIME_OF_THE_COMMIT_RECORDED) || run.size() == 1 ? stored.now() : stored.now() + 1;
        AttemptState state = stored;
        for (int put : has(AttemptMechanism.LAST_IDS_RECORDED) ? run : run.subList(run.size() - 1, run.size())) {
            state = state.withRow(row -> row.recording(put, time));
        }
        for (int put = 0; put < state.puts().size() && run.size() > 1; put++) {
            if ((run.contains(put) || before.row().remembers(put))
                    && !state.row().remembers(put)) {
                state = state.note(put, Fact.FORGOTTEN_BY_A_RUN);
            }
        }
        return state;
    }

    private void takeTurn(AttemptState before, BiConsumer<String, AttemptState> steps) {
        List<Integer> unanswered = before.unanswered();
        int put = unanswered.get(0);
        AttemptState state = before.withQueues(before.queue(), unanswered.subList(1, unanswered.size()));
        steps.accept("Put " + put + " is answered", state.acknowledge(put));
        if (state.put(put).way() == Way.PLAIN) {
            return;
        }
        steps.accept("The answer to " + put + " is slow, or says unknown", state);
        if (state.disturbed()) {
            return;
        }
        if (state.put(put).way() == Way.ATTEMPT && !has(AttemptMechanism.STORED_ATTEMPT_NOT_REPEATED)) {
            steps.accept(
                    "The partition moves, and Hazelcast repeats " + put,
                    state.disturb().enqueue(put));
        }
        List<Integer> repeated = new ArrayList<>(unanswered);
        repeated.removeIf(each -> before.put(each).way() != Way.FORWARDED);
        // The only stored call of a commit can be repeated without runs too.
        AttemptState promoted = unanswered.size() == 1 ? state.note(put, Fact.DELIVERED_TWICE) : state;
        steps.accept(
                "The owner dies, and other members repeat " + repeated,
                promoted.disturb().withQueues(repeated, List.of()));
    }

    private static void fallBack(AttemptState before, int number, BiConsumer<String, AttemptState> steps) {
        Put put = before.put(number);
        AttemptState state = before.withRow(row -> row.sealing(number));
        String fallback = "The fallback of " + number;
        if (state.row().remembers(number)) {
            steps.accept(fallback + " finds its id", state.acknowledge(number));
        } else if (!state.row().mayHaveForgotten(put)) {
            steps.accept(
                    fallback + " writes",
                    state.breaksIf(put.is(Fact.SHOWN), Property.ONCE)
                            .show(number)
                            .withRow(row -> row.recording(number, before.now()))
                            .acknowledge(number));
            steps.accept(fallback + " seals the row, and is refused", state.note(number, Fact.ENDED));
        } else if (state.row().hasWriteAfter(put)) {
            steps.accept(fallback + " counts as overwritten", state.acknowledge(number));
        } else {
            steps.accept(
                    fallback + " ends as unknown",
                    state.breaksIf(put.is(Fact.FORGOTTEN_BY_A_RUN), Property.DECIDED)
                            .note(number, Fact.ENDED));
        }
    }

    @Override
    public List<Property> broken(AttemptState state) {
        return state.broken().stream().filter(promises::contains).distinct().toList();
    }
}
