package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Checks a hot counter, whose numbers give the order of its increments. Each acknowledged increment has a number of its own, and the counter
 * never goes back. Each number that nobody got needs an increment with an unknown outcome.
 */
final class HotCounter {

    private record Spare(long abandoned, long lastMoment) {}

    private final HotHistory history;
    private final List<Operation> observers;
    private final List<Operation> increments;

    HotCounter(HotHistory history) {
        this.history = history;
        this.observers = history.observers();
        this.increments = history.operations().stream()
                .filter(each -> adds(each) && each.outcome() != AnswerKind.REFUSED)
                .toList();
    }

    Optional<Finding> violation() {
        return observers.stream()
                .filter(observer -> found(observer) < 0)
                .findFirst()
                .flatMap(observer ->
                        history.finding(Kind.UNWRITTEN_VALUE, observer, "shows a value that no increment makes."))
                .or(this::sharedNumber)
                .or(this::tooLow)
                .or(this::tooHigh)
                .or(this::overtaking)
                .or(this::backwardRead);
    }

    private Optional<Finding> sharedNumber() {
        Map<Long, Operation> byResult = new HashMap<>();
        for (Operation observer : observers) {
            Operation other = adds(observer) ? byResult.put(number(observer), observer) : null;
            if (other != null) {
                return history.finding(
                        Kind.LOST_INCREMENT, observer, "got the number that " + Wording.named(other) + " got.", other);
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> tooLow() {
        NavigableMap<Long, Operation> highestSince = new TreeMap<>();
        for (Operation observer : sorted(HotHistory::settled)) {
            if (highestSince.isEmpty()
                    || number(observer) > number(highestSince.lastEntry().getValue())) {
                highestSince.put(HotHistory.settled(observer), observer);
            }
        }
        for (Operation observer : observers) {
            Map.Entry<Long, Operation> highest = highestSince.lowerEntry(history.earliest(observer));
            if (highest != null && found(observer) < number(highest.getValue())) {
                return history.finding(
                        Kind.STALE_READ,
                        observer,
                        "is behind the earlier " + Wording.named(highest.getValue()) + ".",
                        highest.getValue());
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> tooHigh() {
        Queue<Operation> unknown = increments.stream()
                .filter(each -> each.outcome() == AnswerKind.UNKNOWN)
                .sorted(Comparator.comparingLong(Operation::invoked))
                .collect(Collectors.toCollection(ArrayDeque::new));
        UnknownWrites unknowns = new UnknownWrites(history.operations(), history.circumstances());
        // The unknown increments that have begun and explain no number yet. The one that runs out first is used first.
        Queue<Spare> spare = new PriorityQueue<>(Comparator.comparingLong(Spare::abandoned));
        Set<Long> results = observers.stream()
                .filter(HotCounter::adds)
                .map(HotCounter::number)
                .collect(Collectors.toSet());
        long reached = 0;
        for (Operation observer : sorted(Operation::completed)) {
            while (!unknown.isEmpty() && unknown.element().invoked() <= observer.completed()) {
                Operation begun = unknown.remove();
                spare.add(new Spare(unknowns.abandoned(begun), unknowns.lastMoment(begun)));
            }
            while (reached < number(observer)) {
                if (results.contains(++reached)) {
                    continue;
                }
                while (!spare.isEmpty() && isTooLate(spare.element(), reached)) {
                    spare.remove();
                }
                if (spare.poll() == null) {
                    return history.finding(
                            Kind.EXTRA_INCREMENT,
                            observer,
                            "is too high: no increment got the number " + reached
                                    + ", and no unknown outcome explains it. An increment has counted twice or too late, or a refused one has counted.");
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the counter was still below this number when the unknown increment had run out. */
    private boolean isTooLate(Spare increment, long number) {
        return increment.abandoned() != Step.NEVER_OVER
                && observers.stream()
                        .anyMatch(observer -> history.earliest(observer)
                                        > (adds(observer) ? increment.abandoned() : increment.lastMoment())
                                && number(observer) < number);
    }

    private Optional<Finding> backwardRead() {
        return history.resilientReads().stream()
                .flatMap(reads ->
                        history.backwardRead(reads, (earlier, later) -> number(later) < number(earlier)).stream())
                .findFirst();
    }

    private Optional<Finding> overtaking() {
        for (List<Operation> burst : history.bursts()) {
            Operation write = null;
            Operation highest = burst.get(0);
            for (Operation call : burst) {
                if (write != null && found(call) < number(write)) {
                    return history.overtook(call, write);
                }
                if (adds(call) && !adds(highest) && found(call) < number(highest)) {
                    return history.overtaken(highest, call);
                }
                highest = number(call) > number(highest) ? call : highest;
                write = adds(call) ? call : write;
            }
        }
        return Optional.empty();
    }

    private List<Operation> sorted(ToLongFunction<Operation> moment) {
        return observers.stream().sorted(Comparator.comparingLong(moment)).toList();
    }

    private static boolean adds(Operation operation) {
        return operation.action() instanceof Action.Increment;
    }

    private static long number(Operation observer) {
        return HotHistory.seen(observer).number().orElse(-1L);
    }

    private static long found(Operation observer) {
        return number(observer) - (adds(observer) ? 1 : 0);
    }
}
