package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Spans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order within the bursts of resilient clients on one key. Each acknowledged call follows the acknowledged writes that its thread sent
 * before it, also if a member pauses. A get may see later writes. For one thread.
 */
final class BurstOrder {

    private record Burst(int client, long invoked) {}

    private record Write(Operation operation, int step) {}

    private final Circumstances circumstances;
    private final Spans failures;
    private final Map<Burst, List<Write>> writes = new HashMap<>();

    BurstOrder(List<Operation> history, Circumstances circumstances) {
        this.circumstances = circumstances;
        this.failures = Spans.ofFailedWrites(history);
    }

    /** Adds what the call must follow. The calls of a burst must come in the order of sending. */
    Obligation ordered(Obligation obligation) {
        Operation call = obligation.operation();
        if (call.call() != Call.PIPELINED || !call.kind().isResilientMap() || call.outcome() != AnswerKind.OK) {
            return obligation;
        }
        List<Write> earlier =
                writes.computeIfAbsent(new Burst(call.client(), call.invoked()), first -> new ArrayList<>());
        int run = earlier.size();
        while (run > 0 && isPut(call) && isPut(earlier.get(run - 1).operation())) {
            run--;
        }
        List<Integer> before = earlier.subList(0, maySwap(call) ? run : earlier.size()).stream()
                .map(Write::step)
                .toList();
        obligation.steps().stream().filter(Step::changes).forEach(step -> earlier.add(new Write(call, step.id())));
        return new Obligation(
                call,
                obligation.steps().stream().map(step -> step.following(before)).toList());
    }

    /** Puts with no other write between them travel together, so they can swap if Hazelcast sends one again, or if one fails. */
    private boolean maySwap(Operation put) {
        return circumstances.moved().test(put)
                || circumstances.cutOff().test(put)
                || circumstances.shardUnwell().test(put)
                || failures.overlap(put);
    }

    private static boolean isPut(Operation operation) {
        return operation.action() instanceof Action.Put;
    }
}
