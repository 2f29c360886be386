package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import java.util.ArrayList;
import java.util.List;

/** The writes of a key that went past the cache, or may have: what memory holds can be older than they for one TTL. */
final class DirectWrites {

    private final List<Operation> writes = new ArrayList<>();
    private final Circumstances circumstances;

    DirectWrites(List<Operation> history, Circumstances circumstances) {
        this.circumstances = circumstances;
        history.stream().filter(this::isDirect).forEach(writes::add);
    }

    /** The SQL client counts as one, because its writes are direct writes that run once. */
    static boolean isResilient(Operation operation) {
        return operation.kind() == ClientKind.RESILIENT
                || operation.kind() == ClientKind.PYTHON
                || operation.kind() == ClientKind.SQL;
    }

    boolean isDirect(Operation operation) {
        boolean write = !(operation.action() instanceof Action.Get) && operation.outcome() != AnswerKind.REFUSED;
        return write
                && isResilient(operation)
                && (!(operation.action() instanceof Action.Put)
                        || operation.outcome() == AnswerKind.UNKNOWN
                        || circumstances.fellBack().test(operation));
    }

    /** Whether memory may have been behind when this was answered from it. A client reads what it wrote directly from the primary. */
    boolean leaveBehind(Operation operation) {
        return writes.stream()
                .filter(write -> write.client() != operation.client() || write.outcome() == AnswerKind.UNKNOWN)
                .anyMatch(write -> overlaps(write, operation));
    }

    private boolean overlaps(Operation write, Operation operation) {
        boolean over = write.outcome() == AnswerKind.OK
                && write.completed() < operation.invoked() - circumstances.stalenessOf(operation);
        return !over && write.invoked() <= operation.completed();
    }
}
