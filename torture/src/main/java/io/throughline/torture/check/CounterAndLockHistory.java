package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the calls on one {@code IAtomicLong} and one {@code FencedLock}. Their numbers and fences give their order, so no search is needed.
 * No fault excuses a violation. Immutable.
 */
public final class CounterAndLockHistory {

    private final List<Operation> counterCalls;
    private final List<Operation> tries;

    /** The acknowledged increments, by their numbers. */
    private final List<Operation> increments;

    /** The tries that got the lock, by their fences. */
    private final List<Operation> holds;

    /** The successful unlock of each hold that has one. */
    private final Map<Operation, Operation> unlocks = new HashMap<>();

    /** @param history in the order in which it was recorded. Each client makes one call on the lock at a time */
    public CounterAndLockHistory(List<Operation> history) {
        counterCalls =
                history.stream().filter(each -> each.call() == Call.ATOMIC_LONG).toList();
        tries = history.stream()
                .filter(each -> each.action() instanceof Action.TryLock)
                .toList();
        increments = byNumber(incrementsThatEnded(AnswerKind.OK));
        holds = byNumber(tries.stream().filter(Operation::tookLock));
        Map<Integer, Operation> heldByClient = new HashMap<>();
        for (Operation operation : history) {
            if (operation.tookLock()) {
                heldByClient.put(operation.client(), operation);
            } else if (operation.action() instanceof Action.Unlock && operation.outcome() == AnswerKind.OK) {
                unlocks.put(Objects.requireNonNull(heldByClient.get(operation.client())), operation);
            }
        }
    }

    public int increments() {
        return increments.size();
    }

    public int holds() {
        return holds.size();
    }

    /** @param endedWell whether the run has ended with a read of the counter and a try of the lock, which then must have succeeded */
    public List<Finding> findings(boolean endedWell) {
        List<Optional<Finding>> found = new ArrayList<>(List.of(
                shared(Kind.LOST_INCREMENT, increments),
                backward(Kind.BACKWARD_COUNTER, increments),
                shared(Kind.SHARED_FENCE, holds),
                backward(Kind.BACKWARD_FENCE, holds),
                overlap()));
        if (endedWell) {
            found.add(last(counterCalls).flatMap(this::wrongFinalValue));
            found.add(last(tries)
                    .filter(each -> !each.tookLock())
                    .map(each -> finding(Kind.UNUSABLE, each, "was the last try to take the lock.")));
        }
        return found.stream().flatMap(Optional::stream).toList();
    }

    private static Optional<Finding> shared(Kind kind, List<Operation> sorted) {
        for (int index = 1; index < sorted.size(); index++) {
            Operation earlier = sorted.get(index - 1);
            Operation later = sorted.get(index);
            if (number(earlier) == number(later)) {
                return Optional.of(
                        finding(kind, later, "got the number that " + Wording.named(earlier) + " got.", earlier));
            }
        }
        return Optional.empty();
    }

    private static Optional<Finding> backward(Kind kind, List<Operation> sorted) {
        Operation lastBegun = null;
        for (Operation higher : sorted) {
            if (lastBegun == null || higher.invoked() > lastBegun.invoked()) {
                lastBegun = higher;
            } else if (higher.completed() < lastBegun.invoked()) {
                return Optional.of(behind(kind, lastBegun, higher));
            }
        }
        return Optional.empty();
    }

    /** A holder whose unlock has failed may have lost its session, and with it the lock, at any moment. */
    private Optional<Finding> overlap() {
        List<Operation> released = holds.stream().filter(unlocks::containsKey).toList();
        for (int index = 1; index < released.size(); index++) {
            Operation holder = released.get(index - 1);
            Operation unlock = Objects.requireNonNull(unlocks.get(holder));
            Operation next = released.get(index);
            if (holder.invoked() <= next.completed() && next.completed() < unlock.invoked()) {
                String sentence = "got the lock before the holder of " + Wording.named(holder) + " released it.";
                return Optional.of(finding(Kind.TWO_HOLDERS, next, sentence, holder, unlock));
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> wrongFinalValue(Operation read) {
        if (!(read.action() instanceof Action.Get) || read.outcome() != AnswerKind.OK) {
            return Optional.of(finding(Kind.UNUSABLE, read, "was the last call, and the counter could not be read."));
        }
        long unknown = incrementsThatEnded(AnswerKind.UNKNOWN).count();
        long surplus = number(read) - increments.size();
        if (surplus < 0 || surplus > unknown) {
            return Optional.of(finding(
                    surplus < 0 ? Kind.NOT_DURABLE : Kind.EXTRA_INCREMENT,
                    read,
                    "read the final value after %d acknowledged increments and %d with an unknown outcome."
                            .formatted(increments.size(), unknown)));
        }
        return last(increments)
                .filter(highest -> number(highest) > number(read))
                .map(highest -> behind(Kind.NOT_DURABLE, read, highest));
    }

    private Stream<Operation> incrementsThatEnded(AnswerKind outcome) {
        return counterCalls.stream()
                .filter(each -> each.action() instanceof Action.Increment && each.outcome() == outcome);
    }

    private static Finding behind(Kind kind, Operation offender, Operation earlier) {
        return finding(kind, offender, "is behind the earlier " + Wording.named(earlier) + ".", earlier);
    }

    private static Finding finding(Kind kind, Operation offender, String predicate, Operation... others) {
        List<Operation> shown = Stream.concat(Stream.of(offender), Stream.of(others))
                .sorted(Comparator.comparingLong(Operation::invoked))
                .toList();
        return Finding.seen(kind, offender.key(), offender, Wording.sentence(offender) + " " + predicate, shown);
    }

    private static Optional<Operation> last(List<Operation> operations) {
        return operations.stream().reduce((earlier, later) -> later);
    }

    private static List<Operation> byNumber(Stream<Operation> operations) {
        return operations
                .sorted(Comparator.comparingLong(CounterAndLockHistory::number).thenComparingLong(Operation::invoked))
                .toList();
    }

    private static long number(Operation operation) {
        if (operation.action() instanceof Action.Get get) {
            return Long.parseLong(Objects.requireNonNull(get.seen()));
        }
        return operation.action() instanceof Action.TryLock taken
                ? taken.fence()
                : ((Action.Increment) operation.action()).result();
    }
}
