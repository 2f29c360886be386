package io.throughline.mapstore.feature.heap;

import com.hazelcast.core.HazelcastException;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Makes the errors for calls that do not fit into the heap. Thread-safe.
 *
 * @param answer counts an error, and turns it into a class that every client knows
 * @param movedLately tells whether a write to a partition may be the repetition of one that its earlier owner has stored
 */
record Overloads(Function<ThroughlineException, HazelcastException> answer, IntPredicate movedLately) {

    private static final String LARGER_HEAP = ", or give the members a larger heap.";

    /**
     * @param what what happened, a sentence without its full stop
     * @param wayOut what the caller can do, a sentence without its full stop
     */
    HazelcastException refuse(String what, String wayOut) {
        return answer.apply(new RefusedException(ErrorCode.OVERLOADED, what + ". " + wayOut + LARGER_HEAP, null));
    }

    /**
     * As {@link #refuse}, for a call that may write.
     *
     * @param partition negative if the call has none
     */
    HazelcastException refuseWrite(int partition, String what, String wayOut) {
        if (partition < 0 || !movedLately.test(partition)) {
            return refuse(what + ". Nothing was stored", wayOut);
        }
        return unknown(
                what + ". The partition has moved lately, and the member that had it may have stored this write",
                wayOut);
    }

    /** As {@link #refuse}, for a call of which something may be stored. */
    HazelcastException unknown(String what, String wayOut) {
        return answer.apply(
                new UnknownOutcomeException(ErrorCode.OVERLOADED, what + ". " + wayOut + LARGER_HEAP, null));
    }
}
