package io.throughline.mapstore.feature.heap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.internal.nio.ConnectionType;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.util.Clock;
import java.util.Set;

/**
 * Keeps a client from closing a connection on which it waits for all its calls. A client gives up after 8 s of silence, with the shipped
 * settings. But it sends a heartbeat only if it sends nothing else (5.7.0, {@code HeartbeatManager}), and a heartbeat waits behind the
 * requests that a {@link ClientGate} holds back. Every call on that connection would then end as unknown.
 */
final class KeepAlive {

    private static final long SILENCE_MILLIS = 3_000;

    /**
     * These clients are known to cope with a fragment. The Go client (1.4.2, {@code Connection.socketReadLoop}) takes all later answers for
     * parts of it, so its calls on that connection would never end.
     */
    private static final Set<String> READ_FRAGMENTS = Set.of(
            ConnectionType.JAVA_CLIENT,
            ConnectionType.MC_JAVA_CLIENT,
            ConnectionType.PYTHON_CLIENT,
            ConnectionType.NODEJS_CLIENT);

    private KeepAlive() {}

    /**
     * A client that this member does not hear gets nothing, so that it notices a link that is cut in one direction.
     *
     * @param heldBack whether the member has stopped reading from the client
     */
    static void sendIfDue(ServerConnection connection, boolean heldBack) {
        long longAgo = Clock.currentTimeMillis() - SILENCE_MILLIS;
        if (connection.lastWriteTimeMillis() < longAgo
                && (heldBack || connection.lastReadTimeMillis() > longAgo)
                && READ_FRAGMENTS.contains(connection.getConnectionType())) {
            connection.write(firstFragment());
        }
    }

    /**
     * The protocol has no heartbeat from the member, and clients log an answer or an event that they do not expect. They keep the first
     * fragment of a message without a word, and the next one with the same id replaces it. Members send no fragments otherwise.
     */
    private static ClientMessage firstFragment() {
        ClientMessage message = ClientMessage.createForEncode();
        message.add(new ClientMessage.Frame(new byte[Long.BYTES], ClientMessage.BEGIN_FRAGMENT_FLAG));
        message.add(new ClientMessage.Frame(new byte[0]));
        return message;
    }
}
