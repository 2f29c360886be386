package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Spans;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history of a hot key. Hundreds of its operations overlap, which is too many for a {@link Search}. It needs none, because the key is
 * never removed, no write bypasses the cache, and every value tells which write made it. Immutable.
 */
record HotHistory(String key, List<Operation> operations, List<StoredValue> stored, Circumstances circumstances) {

    KeyResult check() {
        boolean counter = operations.stream().anyMatch(operation -> operation.action() instanceof Action.Increment);
        Optional<Finding> finding = difference()
                .or(() -> counter ? new HotCounter(this).violation() : new HotRegister(this).violation())
                .or(this::wrongEnd);
        return new KeyResult(
                key,
                finding.isEmpty() ? Verdict.GOOD : Verdict.VIOLATED,
                finding.stream().toList(),
                Optional.empty(),
                Optional.empty());
    }

    private Optional<Finding> difference() {
        return stored.stream().map(copy -> State.of(copy.value())).distinct().count() > 1
                ? Optional.of(Finding.stored(
                        Kind.COPIES_DIFFER,
                        key,
                        "The servers hold different rows of key " + key + ".",
                        List.of(),
                        stored))
                : Optional.empty();
    }

    private Optional<Finding> wrongEnd() {
        Ends ends = new Ends(operations);
        return stored.stream()
                .filter(copy ->
                        copy.value() != null && !ends.of(State.of(copy.value())).mayBeAt(copy.end()))
                .findFirst()
                .map(copy -> EndedValues.wrongEnd(key, copy, List.of()));
    }

    /** The operations that returned a value. The final row is among them, as a get after everything else. */
    List<Operation> observers() {
        Stream<Operation> row = stored.stream()
                .limit(1)
                .map(copy -> new Operation(
                        Finding.NO_OPERATION,
                        0,
                        ClientKind.PLAIN,
                        key,
                        new Action.Get(copy.value()),
                        Step.NEVER_OVER,
                        Step.NEVER_OVER,
                        AnswerKind.OK));
        return Stream.concat(operations.stream().filter(HotHistory::observes), row)
                .toList();
    }

    static boolean observes(Operation operation) {
        return operation.outcome() == AnswerKind.OK
                && !(operation.action() instanceof Action.Put || operation.action() instanceof Action.Keep);
    }

    /** The value that an observer returned. That of an increment is its result. */
    static State seen(Operation observer) {
        if (observer.action() instanceof Action.Increment increment) {
            return State.of(increment.result());
        }
        return State.of(
                observer.action() instanceof Action.Swap swap ? swap.seen() : ((Action.Get) observer.action()).seen());
    }

    boolean mayBeStale(Operation operation) {
        return !isRow(operation)
                && Obligations.isAnsweredFromMemory(operation)
                && circumstances.cutOff().test(operation);
    }

    /** What this operation found was current at this moment or later. */
    long earliest(Operation operation) {
        return operation.invoked() - (mayBeStale(operation) ? circumstances.stalenessOf(operation) : 0);
    }

    /**
     * From this moment on, nobody may find anything older than what this operation found or wrote. A resilient client's read sets no such
     * moment, because it may come from the row, which is written before memory is.
     */
    static long settled(Operation operation) {
        return operation.outcome() == AnswerKind.UNKNOWN || DirectWrites.isResilient(operation)
                ? Step.NEVER_OVER
                : operation.completed();
    }

    /** Each resilient client's answered reads. Several of its threads may read at once. */
    Collection<List<Operation>> resilientReads() {
        return operations.stream()
                .filter(each -> each.kind().isResilientMap() && observes(each))
                .sorted(Comparator.comparingLong(Operation::completed))
                .collect(Collectors.groupingBy(Operation::client))
                .values();
    }

    /** Finds a resilient client's read for which {@code goesBack} holds, together with a read that had returned before it began. */
    Optional<Finding> backwardRead(List<Operation> reads, BiPredicate<Operation, Operation> goesBack) {
        for (Operation later : reads) {
            for (Operation earlier : reads) {
                if (earlier.completed() < later.invoked() && goesBack.test(earlier, later)) {
                    return finding(
                            Kind.BACKWARD_READ,
                            later,
                            "is behind its client's earlier " + Wording.named(earlier) + ".",
                            earlier);
                }
            }
        }
        return Optional.empty();
    }

    /** The acknowledged calls of each burst that must keep their order, in the order of sending. */
    Collection<List<Operation>> bursts() {
        record Burst(int client, long invoked) {}
        Spans failures = Spans.ofFailedWrites(operations);
        return operations.stream()
                .filter(each -> each.call() == Call.PIPELINED
                        && each.outcome() == AnswerKind.OK
                        && !circumstances.mayChangeOrder(each)
                        && !failures.overlap(each))
                .sorted(Comparator.comparingInt(Operation::id))
                .collect(Collectors.groupingBy(each -> new Burst(each.client(), each.invoked())))
                .values();
    }

    /** @param predicate the rest of a sentence whose subject is the offender */
    Optional<Finding> finding(Kind kind, Operation offender, String predicate, Operation... others) {
        List<Operation> shown = Stream.concat(Stream.of(offender), Stream.of(others))
                .filter(each -> !isRow(each))
                .distinct()
                .sorted(Comparator.comparingLong(Operation::invoked).thenComparingInt(Operation::id))
                .toList();
        return Optional.of(
                isRow(offender)
                        ? Finding.stored(
                                Kind.NOT_DURABLE, key, "The final row " + predicate, shown, stored.subList(0, 1))
                        : Finding.seen(kind, key, offender, Wording.sentence(offender) + " " + predicate, shown));
    }

    Optional<Finding> overtook(Operation call, Operation write) {
        return finding(
                Kind.OVERTAKEN_WRITE,
                call,
                "missed " + Wording.named(write) + ", which its thread had sent before it.",
                write);
    }

    Optional<Finding> overtaken(Operation call, Operation write) {
        return finding(
                Kind.REORDERED_BURST,
                call,
                "came after " + Wording.named(write) + ", which its thread sent later.",
                write);
    }

    private static boolean isRow(Operation operation) {
        return operation.id() == Finding.NO_OPERATION;
    }
}
