package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.Operation;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs operations that stay on their member. */
final class LocalOperations {

    private LocalOperations() {}

    /** The answer is a failure if this member does not own the partition. */
    static CompletableFuture<?> run(NodeEngine engine, Operation operation, int partition) {
        CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();
        operation
                .setNodeEngine(engine)
                .setPartitionId(partition)
                .setCallerUuid(engine.getLocalMember().getUuid());
        operation.setOperationResponseHandler((answered, response) -> {
            if (response instanceof Throwable failure) {
                answer.completeExceptionally(failure);
            } else {
                answer.complete(null);
            }
        });
        engine.getOperationService().execute(operation);
        return answer;
    }
}
