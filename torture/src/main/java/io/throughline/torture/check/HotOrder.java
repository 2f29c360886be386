package io.throughline.torture.check;

import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a hot register against the order of each thread's burst and of each resilient client's reads. It needs a history that
 * {@link HotRegister} has found linearizable. Used once.
 */
final class HotOrder {

    /** A value's place in a sequence of values. */
    private record Place(State first, int index) {}

    private final HotHistory history;
    private final Map<State, Operation> writers;
    private final Collection<List<Operation>> bursts;

    /** In a chain, each value was returned by the put of the next one. */
    private final Map<State, Place> inChain = new HashMap<>();

    private final Map<State, Place> inBurst = new HashMap<>();

    /** The moment by which each value had surely been written. */
    private final Map<State, Long> writtenBy = new HashMap<>(Map.of(State.ABSENT, Long.MIN_VALUE));

    /** @param successors for each value, the put that returned it */
    HotOrder(HotHistory history, Map<State, Operation> writers, Map<State, Operation> successors) {
        this.history = history;
        this.writers = writers;
        this.bursts = history.bursts();
        Set<State> heads = new HashSet<>(successors.keySet());
        successors.values().forEach(put -> heads.remove(HotRegister.written(put)));
        for (State head : heads) {
            List<State> chain = new ArrayList<>(List.of(head));
            for (Operation put = successors.get(head); put != null; put = successors.get(HotRegister.written(put))) {
                chain.add(HotRegister.written(put));
            }
            place(chain, inChain);
        }
        bursts.forEach(burst -> place(
                burst.stream()
                        .filter(HotRegister::writes)
                        .map(HotRegister::written)
                        .toList(),
                inBurst));
        writers.forEach((value, write) -> writtenBy.put(value, HotHistory.settled(write)));
        history.observers()
                .forEach(observer ->
                        writtenBy.merge(HotHistory.seen(observer), HotHistory.settled(observer), Math::min));
    }

    private static void place(List<State> values, Map<State, Place> places) {
        for (int index = 0; index < values.size(); index++) {
            places.put(values.get(index), new Place(values.get(0), index));
        }
    }

    Optional<Finding> violation() {
        return bursts.stream()
                .flatMap(burst -> overtaken(burst).stream())
                .findFirst()
                .or(this::replacedByItsBurst)
                .or(() -> history.resilientReads().stream()
                        .flatMap(reads -> backwardRead(reads).stream())
                        .findFirst());
    }

    /** No call finds or writes a value that comes after a later write of its burst, or finds one from before an earlier write. */
    private Optional<Finding> overtaken(List<Operation> burst) {
        for (Operation write : burst.stream().filter(HotRegister::writes).toList()) {
            State written = HotRegister.written(write);
            for (Operation call : burst) {
                State value = HotHistory.observes(call) ? HotHistory.seen(call) : HotRegister.written(call);
                if (call.id() < write.id() && (value.equals(written) || precedes(written, value))) {
                    return history.overtaken(call, write);
                }
                if (call.id() > write.id() && HotHistory.observes(call) && precedes(value, written)) {
                    return history.overtook(call, write);
                }
            }
        }
        return Optional.empty();
    }

    /** Nobody sees a value once a later write of that value's burst has taken effect. */
    private Optional<Finding> replacedByItsBurst() {
        Map<State, Operation> replacers = new HashMap<>();
        for (List<Operation> burst : bursts) {
            List<Operation> writes = burst.stream().filter(HotRegister::writes).toList();
            for (int index = 1; index < writes.size(); index++) {
                replacers.put(
                        HotRegister.written(writes.get(index - 1)),
                        Collections.min(
                                writes.subList(index, writes.size()),
                                Comparator.comparingLong(write -> writtenBy(HotRegister.written(write)))));
            }
        }
        for (Operation observer : history.observers()) {
            State seen = HotHistory.seen(observer);
            Operation replacer = replacers.get(seen);
            if (replacer != null && writtenBy(HotRegister.written(replacer)) < history.earliest(observer)) {
                return history.finding(
                        Kind.REORDERED_BURST,
                        observer,
                        "shows a value that its own burst had replaced with " + Wording.named(replacer) + ".",
                        Objects.requireNonNull(writers.get(seen)),
                        replacer);
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> backwardRead(List<Operation> reads) {
        Map<State, Long> firstRead = new HashMap<>();
        reads.forEach(read -> firstRead.merge(HotHistory.seen(read), read.completed(), Math::min));
        return history.backwardRead(reads, (earlier, later) -> {
            State before = HotHistory.seen(earlier);
            State now = HotHistory.seen(later);
            boolean returns = !now.equals(before) && firstRead.getOrDefault(now, Step.NEVER_OVER) < earlier.invoked();
            return precedes(now, before) || returns;
        });
    }

    /** Whether the key certainly never held the one value after it had held the other. */
    private boolean precedes(State one, State other) {
        Operation write = writers.get(other);
        return write != null
                && (writtenBy(one) < write.invoked()
                        || precedesIn(inChain, one, other)
                        || precedesIn(inBurst, one, other));
    }

    private static boolean precedesIn(Map<State, Place> places, State one, State other) {
        Place before = places.get(one);
        Place after = places.get(other);
        return before != null
                && after != null
                && before.first().equals(after.first())
                && before.index() < after.index();
    }

    private long writtenBy(State value) {
        return writtenBy.getOrDefault(value, Step.NEVER_OVER);
    }
}
