package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.HazelcastOverloadException;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.internal.util.ExceptionUtil;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import com.hazelcast.spi.impl.operationservice.OperationFactory;
import com.hazelcast.spi.impl.operationservice.impl.operations.PartitionIteratingOperation;
import com.hazelcast.spi.impl.operationservice.impl.operations.PartitionIteratingOperation.PartitionResponse;
import io.throughline.mapstore.heap.HeapLimits;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.store.ClientErrors;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One call that writes to several partitions, such as executeOnKeys.
 *
 * <p>Hazelcast 5.7.0 runs each failed partition a second time, so that a processor is applied twice to the keys that were stored. It then
 * throws one partition's error as that of the call. This class sends the same operations, but repeats only what is safe to repeat, and calls
 * the whole refused only if every partition has refused. Thread-safe.
 */
final class PartitionWrite {

    /** With the pauses below, a partition may be away for two minutes, as in Hazelcast's own invocations. */
    private static final int TRIES = 250;

    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final NodeEngine engine;
    private final String map;
    private final Executor executor;
    private final Map<Integer, Object> answers = Collections.synchronizedMap(new HashMap<>());
    private final Map<Integer, Throwable> failures = new ConcurrentSkipListMap<>();

    PartitionWrite(NodeEngine engine, String map) {
        this.engine = engine;
        this.map = map;
        this.executor = engine.getExecutionService().getExecutor(ExecutionService.ASYNC_EXECUTOR);
    }

    /** Returns the answers when all partitions have ended. Their failures are left to {@link #end}. */
    CompletableFuture<Map<Integer, Object>> send(OperationFactory factory, Collection<Integer> partitions) {
        return new Round(factory, 1).send(partitions).thenApply(ended -> answers);
    }

    /** Throws the error of the whole call, if a partition has failed. */
    void end() {
        Throwable cause = failures.values().stream().reduce(KeyOutcomes::graver).orElse(null);
        if (cause == null) {
            return;
        }
        // An error without a code, such as a processor's own, promises nothing. But a client would repeat the whole
        // call after some.
        boolean saysAll = CodedMessage.of(cause).isEmpty()
                || (answers.isEmpty() && (KeyOutcomes.isRefusal(cause) || failures.size() == 1));
        if (saysAll && !isTemporary(cause)) {
            throw ExceptionUtil.sneakyThrow(cause);
        }
        throw ClientErrors.of(KeyOutcomes.incomplete(
                "a call on several keys of map '" + map + "' has failed in " + failures.size()
                        + " partition(s) and succeeded in " + answers.size()
                        + ", so it may have changed some entries. Read the keys, or repeat the call if doing so twice is harmless.",
                cause));
    }

    private static boolean isTemporary(Throwable failure) {
        return failure instanceof RetryableException || failure instanceof HazelcastInstanceNotActiveException;
    }

    /** One try, with one message for each owner. */
    private final class Round {

        private final OperationFactory factory;
        private final int number;

        Round(OperationFactory factory, int number) {
            this.factory = factory;
            this.number = number;
        }

        CompletableFuture<Void> send(Collection<Integer> partitions) {
            return CompletableFuture.allOf(partitions.stream()
                    .collect(Collectors.groupingBy(engine.getPartitionService()::getPartitionOwnerOrWait))
                    .entrySet()
                    .stream()
                    .map(owned -> sendTo(
                            owned.getKey(),
                            owned.getValue().stream()
                                    .mapToInt(Integer::intValue)
                                    .toArray()))
                    .toArray(CompletableFuture<?>[]::new));
        }

        private CompletableFuture<Void> sendTo(Address owner, int[] partitions) {
            return engine.getOperationService()
                    .createInvocationBuilder(
                            MapService.SERVICE_NAME, new PartitionIteratingOperation(factory, partitions), owner)
                    .setTryCount(1)
                    .<PartitionResponse>invoke()
                    .handleAsync(
                            (response, failure) -> {
                                List<Integer> again = new ArrayList<>();
                                for (int index = 0; index < partitions.length; index++) {
                                    Object result = failure == null ? response.getResults()[index] : failure;
                                    if (!(result instanceof Throwable error)) {
                                        answers.put(partitions[index], result);
                                    } else if (mayRepeat(error, failure == null)) {
                                        again.add(partitions[index]);
                                    } else {
                                        failures.merge(partitions[index], error, KeyOutcomes::graver);
                                    }
                                }
                                return again;
                            },
                            executor)
                    .thenComposeAsync(this::repeat, Runnable::run);
        }

        /** An owner never answers with a temporary error once it has stored a write ({@code AtMostOnce}). */
        private boolean mayRepeat(Throwable failure, boolean ownerAnswered) {
            if (number == TRIES || !engine.isRunning()) {
                return false;
            }
            if (failure instanceof HazelcastOverloadException) {
                // The call's other partitions may have taken the room, and they have ended now.
                // But their answers are still held, and the owner would count the rest as a new call.
                return number == 1 && !String.valueOf(failure.getMessage()).contains(HeapLimits.ASK_FOR_LESS);
            }
            return isTemporary(failure) && (ownerAnswered || !(failure instanceof MemberLeftException));
        }

        private CompletableFuture<Void> repeat(List<Integer> partitions) {
            if (partitions.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            long pause = Math.min(5L * number * number, LONGEST_PAUSE_MILLIS);
            // The member's own pools would drop the task when it shuts down, and the caller would wait for ever.
            return CompletableFuture.supplyAsync(
                            () -> partitions, CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS))
                    .thenCompose(new Round(factory, number + 1)::send);
        }
    }
}
