package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClientEndpointManager;
import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.MessageTaskFactory;
import com.hazelcast.client.impl.protocol.task.MessageTask;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.server.ServerConnection;
import io.throughline.mapstore.hazelcast.hook.ClientConnections;
import io.throughline.mapstore.hazelcast.hook.ClientMessages;

/**
 * Closes the connections that a client has given up. Hazelcast keeps serving them, so a write that has failed with its connection could
 * arrive after the client's later writes, for example through a proxy.
 *
 * <p><b>Invariant.</b> Once a request of a client's new connection runs on this member, no request of an earlier connection begins.
 *
 * <p><b>Why it holds.</b> A client uses one connection to a member at a time, and only after the answer to its login. So every earlier
 * connection that can carry a write is logged in when the first request arrives on the new one. That request logs them out before it is
 * queued.
 *
 * <p>The login itself closes nothing. It may be the late login of a connection that the client has given up. A client may also log in
 * twice at once, and then keeps the connection that was answered first (5.7.0, {@code TcpClientConnectionManager.onAuthenticated}).
 *
 * <p>Nobody closes another user's connection this way. Hazelcast registers a connection only after its login has succeeded, and a secure
 * grid refuses a login with the UUID of another user's client. Thread-safe.
 */
public final class AbandonedConnections implements ClientMessages.Link {

    private final Node node;
    private final ClientConnections connections = new ClientConnections();

    private AbandonedConnections(Node node) throws ReflectiveOperationException {
        this.node = node;
    }

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public static void putInto(ClientMessages messages, Node node) throws ReflectiveOperationException {
        messages.add(ClientMessages.Stage.ABANDONED_CONNECTIONS, new AbandonedConnections(node));
    }

    @Override
    public MessageTask taskFor(ClientMessage message, Connection connection, MessageTaskFactory next) {
        if (!connection.attributeMap().containsKey(AbandonedConnections.class)) {
            closeOthers((ServerConnection) connection);
        }
        return next.create(message, connection);
    }

    @SuppressWarnings("unchecked") // Hazelcast's map has a raw type.
    private void closeOthers(ServerConnection connection) {
        ClientEndpointManager endpoints = node.getClientEngine().getEndpointManager();
        ClientEndpoint used = endpoints.getEndpoint(connection);
        if (used == null || !used.isAuthenticated()) {
            return;
        }
        connection.attributeMap().put(AbandonedConnections.class, true);
        for (ClientEndpoint other : endpoints.getEndpoints()) {
            if (used.getUuid() != null && used.getUuid().equals(other.getUuid()) && !used.equals(other)) {
                connections.logOut(other);
                other.getConnection().close("its client uses another connection now", null);
            }
        }
    }
}
