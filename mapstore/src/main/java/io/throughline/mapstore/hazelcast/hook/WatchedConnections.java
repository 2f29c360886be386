package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.server.ServerConnection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Consumer;

/** Shows what a client's task is about to answer, whichever class the task has. Stateless. */
public final class WatchedConnections {

    private WatchedConnections() {}

    /** The result equals the connection, so a task finds its client by it. */
    public static Connection beforeEachWrite(Connection connection, Consumer<ClientMessage> action) {
        return (Connection) Proxy.newProxyInstance(
                ServerConnection.class.getClassLoader(),
                new Class<?>[] {ServerConnection.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("write") && arguments[0] instanceof ClientMessage answer) {
                        action.accept(answer);
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException failed) {
                        throw Objects.requireNonNullElse(failed.getCause(), failed);
                    }
                });
    }
}
