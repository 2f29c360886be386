package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.spi.impl.NodeEngine;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the answers that a member's {@link LocalOperation}s still owe. At a shutdown, Hazelcast fails its invocations, but drops these
 * operations without an answer. A thread that waits for one would outlive the member. Thread-safe.
 */
public final class LocalAnswers {

    private static final String USER_CONTEXT_KEY = LocalAnswers.class.getName();

    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    private LocalAnswers() {}

    @SuppressWarnings("CollectionUndefinedEquality") // A future is removed by its identity.
    static void expect(NodeEngine engine, CompletableFuture<?> answer) {
        LocalAnswers answers = (LocalAnswers) engine.getHazelcastInstance()
                .getUserContext()
                .computeIfAbsent(USER_CONTEXT_KEY, key -> new LocalAnswers());
        answers.open.add(answer);
        var unused = answer.whenComplete((result, failure) -> answers.open.remove(answer));
        // isRunning() is false too early, while a leaving member still serves its partitions.
        if (engine.getNode().getState() == NodeState.SHUT_DOWN) {
            answer.completeExceptionally(new HazelcastInstanceNotActiveException());
        }
    }

    /** Call this after the member has shut down. Operations that start later fail at once. */
    public static void failAll(NodeEngine engine) {
        if (engine.getHazelcastInstance().getUserContext().get(USER_CONTEXT_KEY) instanceof LocalAnswers answers) {
            answers.open.forEach(answer -> answer.completeExceptionally(new HazelcastInstanceNotActiveException()));
        }
    }
}
