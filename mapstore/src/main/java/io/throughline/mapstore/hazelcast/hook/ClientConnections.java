package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.client.impl.ClientEndpoint;
import com.hazelcast.client.impl.ClientEndpointImpl;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.nio.NioInboundPipeline;
import com.hazelcast.internal.util.Clock;
import java.lang.invoke.VarHandle;

/** Changes what Hazelcast knows about a client's connection. Thread-safe. */
public final class ClientConnections {

    private final VarHandle authenticated =
            PrivateFields.handle(ClientEndpointImpl.class, "authenticated", boolean.class);
    private final VarHandle lastRead = PrivateFields.handle(NioInboundPipeline.class, "lastReadTime", long.class);

    /** @throws ReflectiveOperationException if this Hazelcast has other fields */
    public ClientConnections() throws ReflectiveOperationException {}

    /**
     * Keeps every request of the connection from running that has not begun, because each task first checks the login (5.7.0,
     * {@code AbstractMessageTask.run}). Hazelcast ends the login of a closed connection too, but later and on another thread.
     */
    public void logOut(ClientEndpoint endpoint) {
        authenticated.setVolatile((ClientEndpointImpl) endpoint, false);
    }

    /** Restarts the time after which Hazelcast closes a silent client's connection (5.7.0, {@code ClientHeartbeatMonitor}). */
    public void countAsHeard(Channel channel) {
        lastRead.setVolatile((NioInboundPipeline) channel.inboundPipeline(), Clock.currentTimeMillis());
    }
}
