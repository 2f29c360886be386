package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.internal.serialization.Data;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Bounds the bytes of the answers that a member is gathering from rows, for each call and for all of them together. Thread-safe. */
final class AnswerBudget {

    /** What the lists, wrappers and frames around one entry take in the heap. */
    static final int BYTES_OF_ROW = 128;

    /** A small answer is never refused because of other calls' large ones. */
    private static final int SMALL_BYTES = 256 << 10;

    private final HeapLimits limits;
    private final AtomicLong ofAllCalls = new AtomicLong();

    AnswerBudget(HeapLimits limits) {
        this.limits = limits;
    }

    static long bytesOf(@Nullable Data key, @Nullable Data value) {
        return (long) BYTES_OF_ROW + (key == null ? 0 : key.totalSize()) + (value == null ? 0 : value.totalSize());
    }

    Claim open(String map) {
        return new Claim(map);
    }

    /** What one call holds. */
    final class Claim implements AutoCloseable {

        private final String map;
        private final AtomicLong held = new AtomicLong();

        private Claim(String map) {
            this.map = map;
        }

        /** @throws RefusedException if the answer does not fit */
        void take(long bytes) {
            long own = held.addAndGet(bytes);
            long all = ofAllCalls.addAndGet(bytes);
            long limit = limits.gatheredAnswer();
            if (own > limit) {
                throw new RefusedException(
                        ErrorCode.ANSWER_TOO_LARGE,
                        "the answer to a call on all of map '" + map + "' exceeds " + limits.describe(limit)
                                + ". Use a narrower predicate, a paging predicate, the map's iterator or ./grid export.",
                        null);
            }
            if (all > 2 * limit && own > SMALL_BYTES) {
                throw new RefusedException(
                        ErrorCode.OVERLOADED,
                        "the answers to this call on all of map '" + map + "' and to other such calls exceed "
                                + limits.describe(2 * limit) + ". Try again, or use the map's iterator.",
                        null);
            }
        }

        void giveBack(long bytes) {
            held.addAndGet(-bytes);
            ofAllCalls.addAndGet(-bytes);
        }

        @Override
        public void close() {
            giveBack(held.get());
        }
    }
}
