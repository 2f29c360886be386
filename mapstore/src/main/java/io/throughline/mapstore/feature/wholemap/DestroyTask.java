package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.task.DestroyProxyMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.map.impl.MapService;
import java.util.concurrent.CompletableFuture;

/** Answers a client's {@code destroy}. A plain map is destroyed only when its rows have been deleted. */
final class DestroyTask extends DestroyProxyMessageTask {

    private final StoredCalls calls;

    DestroyTask(ClientMessage request, Node node, Connection connection, StoredCalls calls) {
        super(request, node, connection);
        this.calls = calls;
    }

    @Override
    protected CompletableFuture<Object> processInternal() {
        if (!MapService.SERVICE_NAME.equals(parameters.serviceName) || !calls.isPlain(parameters.name)) {
            return super.processInternal();
        }
        return CompletableFuture.runAsync(
                        () -> calls.beforeDestroy(parameters.name, endpoint.getUuid()), calls::onClientThread)
                .thenCompose(deleted -> super.processInternal());
    }
}
