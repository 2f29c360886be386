package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Until when the writes of one key that failed as unknown can take effect. Such a write is <i>abandoned</i> at some moment, and then comes
 * before every write that begins later. It can still become visible after that moment, as a commit does that waits for a standby. The first
 * acknowledged write that begins later <i>settles</i> it. Immutable.
 */
final class UnknownWrites {

    private final Circumstances circumstances;
    private final List<Operation> writes;
    private final List<Operation> acknowledged;
    private final List<Operation> removalsThatMayMiss;

    UnknownWrites(List<Operation> history, Circumstances circumstances) {
        this.circumstances = circumstances;
        this.writes = history.stream().filter(UnknownWrites::mayHaveWritten).toList();
        this.acknowledged = writes.stream()
                .filter(operation -> operation.outcome() == AnswerKind.OK)
                .sorted(Comparator.comparingLong(Operation::completed))
                .toList();
        this.removalsThatMayMiss = history.stream().filter(this::mayMiss).toList();
    }

    static boolean mayHaveWritten(Operation operation) {
        Action action = operation.action();
        boolean writes = action instanceof Action.ReplaceIfSame replace
                ? replace.replaced() || operation.outcome() == AnswerKind.UNKNOWN
                : action instanceof Action.Put
                        || action instanceof Action.Remove
                        || action instanceof Action.Swap
                        || action instanceof Action.Increment;
        return writes && operation.outcome() != AnswerKind.REFUSED;
    }

    long abandoned(Operation unknown) {
        if (unknown.kind().isResilientMap()) {
            return afterMisses(unknown.completed());
        }
        long arrived = Math.min(circumstances.lastArrival().applyAsLong(unknown), overtakenByItsClient(unknown));
        return Math.min(circumstances.abandoned().applyAsLong(unknown), afterMisses(arrived));
    }

    /** While a commit waits for a standby, the calls that remove only what they find miss it. So it can come after those. */
    private long afterMisses(long arrived) {
        long settled = acknowledged.stream()
                .filter(write -> write.invoked() > arrived && !mayMiss(write))
                .mapToLong(Operation::completed)
                .findFirst()
                .orElse(Step.NEVER_OVER);
        return removalsThatMayMiss.stream()
                .mapToLong(Operation::invoked)
                .filter(invoked -> invoked <= settled)
                .reduce(arrived, Math::max);
    }

    private boolean mayMiss(Operation operation) {
        boolean removesWhatItFinds = operation.call() == Call.REMOVE_ALL
                || (operation.action() instanceof Action.Remove
                        && operation.call().isDecidedByRow());
        return removesWhatItFinds && circumstances.shardUnwell().test(operation);
    }

    /** A stock client's failed write comes before its next one through the same member. A write that begins during that one may come first. */
    private long overtakenByItsClient(Operation unknown) {
        return acknowledged.stream()
                .filter(write -> write.client() == unknown.client() && write.invoked() > unknown.completed())
                .findFirst()
                .filter(next -> !circumstances.rerouted().test(unknown, next))
                .map(next -> hasRival(next) ? next.completed() : next.invoked() - 1)
                .orElse(Step.NEVER_OVER);
    }

    private boolean hasRival(Operation write) {
        return writes.stream()
                .anyMatch(other -> other.id() != write.id()
                        && other.invoked() >= write.invoked()
                        && other.invoked() <= write.completed());
    }

    Optional<Operation> settledBy(Operation unknown) {
        long abandoned = abandoned(unknown);
        return acknowledged.stream()
                .filter(write -> write.invoked() > abandoned)
                .findFirst();
    }

    /** Returns the last moment at which the write can become visible. A stock client's is in the row by its bound, and memory follows. */
    long lastMoment(Operation unknown) {
        long settled = settledBy(unknown).map(Operation::completed).orElse(Step.NEVER_OVER);
        long abandoned = circumstances.abandoned().applyAsLong(unknown);
        return unknown.kind().isResilientMap() || abandoned == Step.NEVER_OVER
                ? settled
                : Math.min(settled, abandoned + circumstances.stalenessOf(unknown));
    }
}
