package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Operation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a hot counter, whose numbers give the order of its increments. Each acknowledged increment has a number of its own, and the counter
 * never goes back. Each number that nobody got needs an increment with an unknown outcome.
 */
final class HotCounter {

    private final HotHistory history;
    private final List<Operation> observers;
    private final List<Operation> increments;
    /** The first increment that may have begun from an old number, and so may have set the counter back. */
    private final @Nullable Operation firstStale;

    HotCounter(HotHistory history) {
        this.history = history;
        this.observers = history.observers();
        this.increments = history.operations().stream()
                .filter(each -> adds(each) && each.outcome() != AnswerKind.REFUSED)
                .toList();
        this.firstStale = increments.stream()
                .filter(history::mayBeStale)
                .min(Comparator.comparingLong(Operation::invoked))
                .orElse(null);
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
                .or(this::overtaking);
    }

    private Optional<Finding> sharedNumber() {
        Map<Long, Operation> byResult = new HashMap<>();
        for (Operation observer : observers) {
            Operation other =
                    adds(observer) && !mayBeSetBack(observer) ? byResult.put(number(observer), observer) : null;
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
            Map.Entry<Long, Operation> highest = highestSince.lowerEntry(earliest(observer));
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
        long[] spare = increments.stream()
                .filter(each -> each.outcome() == AnswerKind.UNKNOWN)
                .mapToLong(Operation::invoked)
                .sorted()
                .toArray();
        Set<Long> results = observers.stream()
                .filter(HotCounter::adds)
                .map(HotCounter::number)
                .collect(Collectors.toSet());
        long reached = 0;
        int used = 0;
        for (Operation observer : sorted(Operation::completed)) {
            while (reached < number(observer)) {
                if (results.contains(++reached)) {
                    continue;
                }
                if (used == spare.length || spare[used] > observer.completed()) {
                    return history.finding(
                            Kind.EXTRA_INCREMENT,
                            observer,
                            "is too high: no increment got the number " + reached
                                    + ", and no unknown outcome explains it. An increment has counted twice, or a refused one has counted.");
                }
                used++;
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> overtaking() {
        for (List<Operation> burst : history.bursts()) {
            Operation write = null;
            for (Operation call : burst) {
                if (write != null && found(call) < number(write) && !mayBeSetBack(call)) {
                    return history.overtook(call, write);
                }
                write = adds(call) ? call : write;
            }
        }
        return Optional.empty();
    }

    private boolean mayBeSetBack(Operation observer) {
        return firstStale != null && firstStale.invoked() <= observer.completed();
    }

    private long earliest(Operation observer) {
        return firstStale != null && mayBeSetBack(observer)
                ? Math.min(history.earliest(firstStale), history.earliest(observer))
                : history.earliest(observer);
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
