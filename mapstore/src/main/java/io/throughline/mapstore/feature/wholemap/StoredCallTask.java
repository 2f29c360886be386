package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.task.AbstractMessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import java.security.Permission;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of Hazelcast's task for a client's request on a whole map. That task is never run, but it still decodes the request,
 * names the permissions that the client needs, and encodes the answer.
 */
final class StoredCallTask extends AbstractMessageTask<Object> {

    private final AbstractMessageTask<?> hazelcasts;
    private final ClientCalls calls;

    StoredCallTask(
            ClientMessage request,
            Node node,
            Connection connection,
            AbstractMessageTask<?> hazelcasts,
            ClientCalls calls) {
        super(request, node, connection);
        this.hazelcasts = hazelcasts;
        this.calls = calls;
    }

    @Override
    protected Object decodeClientMessage(ClientMessage request) {
        return calls.methods().decode(hazelcasts, request);
    }

    @Override
    protected void processMessage() {
        calls.onOwnThread(() -> {
            try {
                sendResponse(calls.answer(new ClientCalls.Request(
                        hazelcasts, parameters, clientMessage.getPartitionId(), endpoint.getUuid())));
            } catch (RuntimeException | Error failure) {
                handleProcessingFailure(failure);
            }
        });
    }

    @Override
    protected ClientMessage encodeResponse(@Nullable Object answer) {
        return calls.methods().encode(hazelcasts, answer);
    }

    @Override
    public String getServiceName() {
        return hazelcasts.getServiceName();
    }

    @Override
    public Permission getRequiredPermission() {
        return hazelcasts.getRequiredPermission();
    }

    @Override
    public Permission getUserCodeNamespacePermission() {
        return hazelcasts.getUserCodeNamespacePermission();
    }

    @Override
    public String getDistributedObjectName() {
        return hazelcasts.getDistributedObjectName();
    }

    @Override
    public String getMethodName() {
        return hazelcasts.getMethodName();
    }

    @Override
    public Object[] getParameters() {
        return hazelcasts.getParameters();
    }
}
