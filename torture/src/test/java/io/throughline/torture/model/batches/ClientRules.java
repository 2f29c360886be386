package io.throughline.torture.model.batches;

import io.throughline.client.direct.SentCopies;
import io.throughline.client.direct.SentCopies.Said;
import io.throughline.mapstore.statement.DirectReply;
import io.throughline.torture.model.GuardedRow;
import io.throughline.torture.model.Property;
import io.throughline.torture.model.batches.Put.Stage;
import io.throughline.torture.model.batches.State.Draft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The client's steps, as {@code ResilientPut}, {@code DirectSender} and {@code KeyWrites} take them. */
record ClientRules(Design design) {

    void next(State state, Steps steps) {
        begin(state, steps);
        for (int number = 0; number < state.puts().size(); number++) {
            int put = number;
            if (state.puts().get(put).stage() == Stage.ASKS_THE_CACHE) {
                steps.add("Put " + (put + 1) + " falls back.", next -> next.change(put, it -> it.at(Stage.WAITS)));
            }
        }
        if (state.batch().isEmpty()) {
            if (state.puts().stream().anyMatch(put -> put.stage() == Stage.WAITS)) {
                steps.add("The client sends the waiting puts as a batch.", next -> send(next, state.now()));
            }
            return;
        }
        if (!state.replies().isEmpty()) {
            steps.add("The client judges the answer.", this::judge);
        }
        steps.add(Fault.LOST_ANSWER, "The connection breaks.", this::lose);
    }

    private void begin(State state, Steps steps) {
        int put = state.puts().size();
        if (put == design.keys().length()) {
            return;
        }
        String sentence = "Put " + (put + 1) + " of key " + design.keys().charAt(put) + " begins";
        boolean watched = state.happened().contains(Fault.NEW_TRIGGER);
        long deadline = state.now() + ShardRules.CACHE_TIMEOUT;
        SentCopies attempt = SentCopies.attempt(deadline, state.now());
        steps.add(
                sentence + " with an attempt.",
                next -> next.puts.add(new Put(Stage.ASKS_THE_CACHE, attempt, deadline, false, false, watched)));
        steps.add(
                sentence + " behind an open breaker.",
                next -> next.puts.add(new Put(Stage.WAITS, SentCopies.NONE, 0, false, false, watched)));
    }

    private List<Integer> waiting(Draft next, int key) {
        return IntStream.range(0, next.puts.size())
                .filter(put -> design.keyOf(put) == key && next.puts.get(put).stage() == Stage.WAITS)
                .boxed()
                .toList();
    }

    private void send(Draft next, long now) {
        List<Copy> batch = new ArrayList<>();
        for (int key = 0; key < design.keyCount(); key++) {
            List<Integer> waiting = waiting(next, key);
            if (!waiting.isEmpty()) {
                Copy own = copyOf(next, waiting, now);
                Copy first = batch.isEmpty() ? own : batch.get(0);
                batch.add(new Copy(
                        own.put(),
                        own.skipped(),
                        (design.has(Mechanism.OWN_ID) ? own : first).id(),
                        (design.has(Mechanism.OWN_DEADLINE) ? own : first).deadline(),
                        own.seal(),
                        (design.has(Mechanism.OWN_FORGOTTEN_FROM) ? own : first).forgottenFrom()));
            }
        }
        next.batch = List.copyOf(batch);
    }

    /** @param waiting the puts of one key, in the order in which they began */
    private Copy copyOf(Draft next, List<Integer> waiting, long now) {
        boolean skips = !next.happened.contains(Fault.NEW_TRIGGER) || !design.has(Mechanism.NO_SKIP_WITH_TRIGGER);
        int sent = waiting.get(skips && design.has(Mechanism.NEWEST_IS_SENT) ? waiting.size() - 1 : 0);
        List<Integer> skipped =
                waiting.stream().filter(put -> skips && put != sent).toList();
        SentCopies copies = next.puts.get(sent).copies();
        boolean resends = copies.any() && next.happened.contains(Fault.LOST_ANSWER);
        if (!resends || design.has(Mechanism.LATER_DEADLINE_ON_RESEND)) {
            copies = copies.next(
                    now,
                    skipped.stream()
                            .filter(put -> design.has(Mechanism.DEADLINE_OUTLASTS_SKIPPED))
                            .map(put -> next.puts.get(put).copies())
                            .toList());
        }
        next.puts.set(sent, next.puts.get(sent).with(copies));
        return new Copy(sent, skipped, Put.id(sent), copies.latest(), copies.mayArrive(), copies.forgottenFrom());
    }

    private void lose(Draft next) {
        if (design.has(Mechanism.LOST_COPY_EXPECTED)) {
            next.batch.forEach(
                    copy -> next.change(copy.put(), put -> put.with(put.copies().lost())));
        }
        next.stray = next.replies.isEmpty() ? next.batch : List.of();
        next.batch = List.of();
        next.replies = List.of();
    }

    private void judge(Draft next) {
        List<Said> verdicts = IntStream.range(0, next.batch.size())
                .mapToObj(row -> verdict(next, next.batch.get(row), next.replies.get(row)))
                .toList();
        for (int row = 0; row < verdicts.size(); row++) {
            Copy copy = next.batch.get(row);
            DirectReply reply = next.replies.get(row);
            Said verdict = verdicts.get(design.has(Mechanism.OWN_VERDICT) ? row : 0);
            switch (verdict) {
                case WRITTEN -> acknowledge(next, copy.put());
                case OVERTAKEN ->
                    next.change(copy.put(), put -> put.with(put.copies().after(reply.notBefore())));
                case FORGOTTEN -> next.change(copy.put(), put -> put.at(Stage.UNKNOWN));
                case TRY_AGAIN -> {}
            }
            if ((verdict == Said.WRITTEN || !design.has(Mechanism.SKIPPED_NEED_WRITTEN))
                    && (reply.notBefore() >= copy.deadline() - 1 || !design.has(Mechanism.SKIPPED_NEED_SEAL))) {
                acknowledgeSkipped(next, copy);
            }
        }
        next.batch = List.of();
        next.replies = List.of();
    }

    /** A put whose deadline the shard finds too far ahead ends with an error, which promises as little as a forgotten one's. */
    private static Said verdict(Draft next, Copy copy, DirectReply reply) {
        SentCopies copies = next.puts.get(copy.put()).copies();
        SentCopies asSent = new SentCopies(copy.deadline(), copies.firstSent(), true, copies.mayArrive());
        return !reply.taken() && copy.deadline() > reply.now() + GuardedRow.MAX_CLOCK_SKEW
                ? Said.FORGOTTEN
                : asSent.verdict(reply, Duration.ofMillis(GuardedRow.MAX_CLOCK_SKEW));
    }

    private void acknowledgeSkipped(Draft next, Copy copy) {
        for (int put : design.has(Mechanism.SKIPPED_WAITED_BEFORE)
                ? copy.skipped()
                : waiting(next, design.keyOf(copy.put()))) {
            if (next.puts.get(put).watched() && !next.puts.get(put).stored()) {
                next.broken.add(Property.EVERY_VALUE_SEEN);
            }
            acknowledge(next, put);
        }
    }

    private void acknowledge(Draft next, int number) {
        Put put = next.puts.get(number);
        int key = design.keyOf(number);
        if (design.has(Mechanism.OVERLAY_BEFORE_ANSWER)) {
            next.overlay.add(key);
        }
        if (!put.stored() && !put.covered()) {
            next.broken.add(Property.DURABLE);
        }
        if (next.behind.contains(key) && !next.overlay.contains(key)) {
            next.broken.add(Property.READ_YOUR_WRITES); // The caller's next get would go to memory.
        }
        next.puts.set(number, put.at(Stage.ACKNOWLEDGED));
    }
}
