package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;

/** The writes of a key that went past the cache, or may have: what memory holds can be older than they, until it is evicted. */
final class DirectWrites {

    /**
     * @param visible the row showed the write by then, or never does
     * @param evicted memory held nothing older from then on
     */
    private record Write(Operation operation, long visible, long evicted) {}

    private final List<Write> writes = new ArrayList<>();
    private final Circumstances circumstances;

    DirectWrites(List<Operation> history, Circumstances circumstances, UnknownWrites unknowns) {
        this.circumstances = circumstances;
        for (Operation write : history) {
            if (isDirect(write)) {
                writes.add(
                        write.outcome() == AnswerKind.OK
                                ? new Write(write, write.completed(), evicted(write))
                                : new Write(
                                        write,
                                        unknowns.lastMoment(write),
                                        unknowns.settledBy(write)
                                                .map(this::evicted)
                                                .orElse(Step.NEVER_OVER)));
            }
        }
    }

    /** A write through a member replaces the entry itself. Nobody evicts after a write by SQL. */
    private long evicted(Operation acknowledged) {
        if (!isDirect(acknowledged)) {
            return acknowledged.completed();
        }
        return acknowledged.kind() == ClientKind.SQL
                ? Step.NEVER_OVER
                : circumstances.evicted().applyAsLong(acknowledged);
    }

    /** The SQL client counts as one, because its writes are direct writes that run once. */
    static boolean isResilient(Operation operation) {
        return operation.kind().isResilientMap() || operation.kind() == ClientKind.SQL;
    }

    boolean isDirect(Operation operation) {
        return UnknownWrites.mayHaveWritten(operation)
                && isResilient(operation)
                && (!(operation.action() instanceof Action.Put)
                        || operation.outcome() == AnswerKind.UNKNOWN
                        || circumstances.fellBack().test(operation));
    }

    /** Returns how far memory may have been behind when it answered this, in ns. A client reads its own direct writes from the primary. */
    long lagOf(Operation operation) {
        if (writes.isEmpty()) {
            return 0;
        }
        long staleness = circumstances.stalenessOf(operation);
        boolean anotherClients = false;
        long first = operation.invoked();
        for (Write write : writes) {
            Operation direct = write.operation();
            if (direct.invoked() <= operation.completed()
                    && write.evicted() >= operation.invoked()
                    && write.visible() >= operation.invoked() - staleness) {
                anotherClients |= direct.client() != operation.client() || direct.outcome() == AnswerKind.UNKNOWN;
                first = Math.min(first, direct.invoked());
            }
        }
        // The value was current just before the first of these writes began.
        return anotherClients ? Math.min(staleness, operation.invoked() - first + 1) : 0;
    }
}
