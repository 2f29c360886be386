package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;

/**
 * What docs/guides/clients.md#near-caches promises. A copy is the answer to a get that was sent up to 5 s earlier, so a near-cached read is checked as a
 * read that began that much earlier. A client's own write drops its copy.
 */
final class NearCachedReads {

    /** The documented time to live of a copy, ns. It is not the product's constant, so that a change of that one is noticed. */
    private static final long COPY_TTL = 5_000_000_000L;

    private NearCachedReads() {}

    /** Whether a Near Cache may have answered this operation's read. A get under a lock is a get like any other. */
    static boolean includes(Operation operation, Circumstances circumstances) {
        Call call = operation.call();
        boolean gets = ((call == Call.SINGLE || call == Call.PIPELINED) && operation.action() instanceof Action.Get)
                || call == Call.GET_ALL
                || call == Call.LOCK
                || call == Call.TRY_LOCK;
        return gets && circumstances.nearCached().test(operation);
    }

    /** Returns the operation as if it had begun when its read can first have been sent. Only a near-cached read changes. */
    static Operation backdated(Operation operation, Circumstances circumstances) {
        if (!includes(operation, circumstances)) {
            return operation;
        }
        return new Operation(
                operation.id(),
                operation.client(),
                operation.kind(),
                operation.call(),
                operation.key(),
                operation.action(),
                operation.invoked() - COPY_TTL,
                operation.completed(),
                operation.outcome());
    }

    /** Whether this read must see its client's own writes. A member that is cut off can hide them from any plain client. */
    static boolean seesOwnWrites(Operation read, Circumstances circumstances) {
        return DirectWrites.isResilient(read) || !circumstances.cutOff().test(backdated(read, circumstances));
    }

    /** Whether this write leaves its own client's copy in place until an invalidation arrives, as a transaction does. */
    static boolean leavesOwnCopy(Operation write, Circumstances circumstances) {
        return write.call().commits() && circumstances.nearCached().test(write);
    }
}
