package io.throughline.mapstore.feature.heap;

import com.hazelcast.cluster.memberselector.MemberSelectors;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.impl.operations.PartitionIteratingOperation;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the answers of calls that run on many partitions and are answered in one message: {@code executeOnKeys}, {@code
 * executeOnEntries}, and a {@code getAll} that is called on a member. Hazelcast keeps each partition's answer until the last one is
 * there ({@code PartitionIteratingOperation}). Thread-safe.
 */
final class GatheredAnswers {

    private final NodeEngineImpl engine;
    private final HeapLimits limits;
    /** A call is known by Hazelcast's count of the partitions that have yet to answer it. */
    private final Map<AtomicInteger, Long> bytesByCall = new WeakHashMap<>();

    private volatile boolean unknownHazelcast;
    private volatile Consumer<Throwable> whenBroken = failure -> {};

    GatheredAnswers(NodeEngineImpl engine, HeapLimits limits) {
        this.engine = engine;
        this.limits = limits;
    }

    /** @param listener is told if this Hazelcast has other fields, so that answers cannot be counted */
    void whenBroken(Consumer<Throwable> listener) {
        whenBroken = listener;
    }

    /** The call that an operation is a part of, or null if it was sent by itself, and so has a call id of its own. */
    @Nullable
    AtomicInteger callOf(Operation offloaded) {
        if (offloaded.getCallId() != 0 || unknownHazelcast) {
            return null;
        }
        try {
            Object outer = offloaded.getOperationResponseHandler();
            Object gatherer = PrivateFields.get(outer.getClass(), "delegate", outer);
            return gatherer != null && gatherer.getClass().getEnclosingClass() == PartitionIteratingOperation.class
                    ? (AtomicInteger) PrivateFields.get(gatherer.getClass(), "pendingOperations", gatherer)
                    : null;
        } catch (ReflectiveOperationException | RuntimeException unknown) {
            unknownHazelcast = true;
            whenBroken.accept(unknown);
            return null;
        }
    }

    synchronized void add(AtomicInteger call, long bytes) {
        bytesByCall.merge(call, bytes, Long::sum);
    }

    /** Why no further partition may work on a call, or null if it may go on. */
    synchronized @Nullable String refusalOf(AtomicInteger call) {
        long bytes = bytesByCall.getOrDefault(call, 0L);
        if (bytes <= HeapLimits.SMALL_BYTES) {
            return null;
        }
        long limit =
                limits.gatheredAnswerOfOneOf(engine.getClusterService().getSize(MemberSelectors.DATA_MEMBER_SELECTOR));
        if (bytes > limit) {
            return "this member's part of the call's answer exceeds " + limits.describe(limit);
        }
        return held() > limits.gatheredAnswer()
                ? "the answers that this member gathers for this and other calls exceed "
                        + limits.describe(limits.gatheredAnswer())
                : null;
    }

    synchronized long held() {
        bytesByCall.keySet().removeIf(unanswered -> unanswered.get() == 0);
        return bytesByCall.values().stream().mapToLong(Long::longValue).sum();
    }
}
