package io.throughline.torture.model.batches;

import io.throughline.mapstore.statement.DirectReply;
import io.throughline.mapstore.statement.Obstacle;
import io.throughline.torture.model.GuardedRow;
import io.throughline.torture.model.Property;
import io.throughline.torture.model.batches.State.Draft;
import java.util.ArrayList;
import java.util.List;

/** What reaches the rows: attempts, batches and another client's writes. */
record ShardRules(Design design) {

    static final long CACHE_TIMEOUT = 250;

    /** The number of the other client's put. */
    private static final int OTHER = 9;

    void next(State state, Steps steps) {
        long now = state.now();
        for (int number = 0; number < state.puts().size(); number++) {
            int put = number;
            long deadline = state.puts().get(put).attempt();
            if (deadline != 0) {
                steps.add("The attempt of put " + (put + 1) + " reaches its row.", next -> {
                    int key = design.keyOf(put);
                    next.change(put, Put::withoutAttempt);
                    reach(next, key, put, next.rows.get(key).attempt(Put.id(put), deadline, now));
                });
            }
        }
        if (!state.batch().isEmpty() && state.replies().isEmpty()) {
            steps.add("The batch commits.", next -> next.replies = commit(next, state.batch(), now));
            steps.add(
                    Fault.WRONG_CLOCK,
                    "The batch commits while the shard's clock is far behind.",
                    next -> next.replies = commit(next, state.batch(), now - 2 * GuardedRow.MAX_CLOCK_SKEW));
        }
        if (!state.stray().isEmpty()) {
            steps.add("The batch of the broken connection commits.", next -> {
                commit(next, state.stray(), now);
                next.stray = List.of();
            });
        }
        for (int key = 0; key < design.keyCount(); key++) {
            otherWriter(key, state.rows().get(key), now, steps);
        }
        steps.add(Fault.TICK, "100 ms pass.", next -> {});
        steps.add(Fault.NEW_TRIGGER, "A trigger is created.", next -> {});
    }

    private void otherWriter(int key, GuardedRow row, long now, Steps steps) {
        String sentence = "Another client writes key " + (char) ('a' + key);
        long id = Put.id(OTHER);
        steps.add(
                Fault.OTHER_WRITER,
                sentence + " through the cache.",
                next -> reach(next, key, OTHER, row.attempt(id, now + CACHE_TIMEOUT, now)));
        steps.add(
                Fault.OTHER_WRITER,
                sentence + " directly.",
                next -> reach(
                        next, key, OTHER, row.put(id, Math.max(now, row.notBefore() + 1), false, Long.MAX_VALUE, now)));
    }

    private List<DirectReply> commit(Draft next, List<Copy> batch, long now) {
        List<DirectReply> replies = new ArrayList<>();
        for (Copy copy : batch) {
            int key = design.keyOf(copy.put());
            boolean seal = copy.seal() && design.has(Mechanism.SEAL_IN_THE_COMMIT);
            GuardedRow.Result result =
                    next.rows.get(key).put(copy.id(), copy.deadline(), seal, copy.forgottenFrom(), now);
            reach(next, key, copy.put(), result);
            if (result.applied()) {
                next.behind.add(key);
            }
            GuardedRow row = result.row();
            replies.add(new DirectReply(
                    row.attempts().contains(copy.id()),
                    row.notBefore(),
                    null,
                    row.asIfFour(),
                    now,
                    Obstacle.NONE,
                    false,
                    false,
                    true));
        }
        return List.copyOf(replies);
    }

    private void reach(Draft next, int key, int put, GuardedRow.Result result) {
        next.rows.set(key, result.row());
        if (!result.applied()) {
            return;
        }
        for (int other = 0; other < next.puts.size(); other++) {
            if (other != put && design.keyOf(other) == key) {
                next.change(other, Put::asCovered);
            }
        }
        if (put != OTHER) {
            if (next.puts.get(put).stored()) {
                next.broken.add(Property.ONCE);
            } else if (next.puts.get(put).stage() == Put.Stage.ACKNOWLEDGED) {
                next.broken.add(Property.NOTHING_LATE);
            }
            next.change(put, Put::asStored);
        }
    }
}
