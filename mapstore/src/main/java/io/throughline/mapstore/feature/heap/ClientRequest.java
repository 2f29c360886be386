package io.throughline.mapstore.feature.heap;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.builtin.ErrorsCodec;
import com.hazelcast.cluster.Address;
import com.hazelcast.internal.networking.OutboundFrame;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerConnectionManager;
import io.throughline.mapstore.heap.Allowance;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A client's request on a map, which counts against the heap until it is answered. Hazelcast gets this object as the request's
 * connection, so the answer passes through {@link #write}, and no table of open requests is needed. Everything else goes to the real
 * connection. Thread-safe.
 */
final class ClientRequest implements ServerConnection {

    private final ServerConnection connection;
    private final Outboxes.Outbox outbox;
    private final Allowance allowance;
    private final boolean onlyReads;
    private final AtomicLong held = new AtomicLong();

    ClientRequest(ServerConnection connection, Outboxes.Outbox outbox, Allowance allowance, boolean onlyReads) {
        this.connection = connection;
        this.outbox = outbox;
        this.allowance = allowance;
        this.onlyReads = onlyReads;
    }

    void take(long bytes) {
        allowance.take(bytes);
        held.addAndGet(bytes);
    }

    void giveBack(boolean succeeded) {
        long bytes = held.getAndSet(0);
        if (bytes > 0) {
            allowance.giveBack(bytes, succeeded);
        }
    }

    /** A request that adds a listener also sends its events through here. */
    @Override
    public boolean write(OutboundFrame frame) {
        ClientMessage answer = (ClientMessage) frame;
        giveBack(answer.getMessageType() != ErrorsCodec.EXCEPTION_MESSAGE_TYPE);
        return outbox.send(answer, onlyReads);
    }

    /** Hazelcast finds the client's endpoint in a hash map by connection, and such a map calls {@code equals} on the given key. */
    @Override
    public boolean equals(Object other) {
        return this == other || connection.equals(other);
    }

    @Override
    public int hashCode() {
        return connection.hashCode();
    }

    @Override
    public String toString() {
        return connection.toString();
    }

    @Override
    public ServerConnectionManager getConnectionManager() {
        return connection.getConnectionManager();
    }

    @Override
    public String getConnectionType() {
        return connection.getConnectionType();
    }

    @Override
    public void setConnectionType(String type) {
        connection.setConnectionType(type);
    }

    @Override
    public boolean isClient() {
        return connection.isClient();
    }

    @Override
    public ConcurrentMap<?, ?> attributeMap() {
        return connection.attributeMap();
    }

    @Override
    public boolean isAlive() {
        return connection.isAlive();
    }

    @Override
    public long lastReadTimeMillis() {
        return connection.lastReadTimeMillis();
    }

    @Override
    public long lastWriteTimeMillis() {
        return connection.lastWriteTimeMillis();
    }

    @Override
    public long getStartTime() {
        return connection.getStartTime();
    }

    @Override
    public @Nullable InetSocketAddress getRemoteSocketAddress() {
        return connection.getRemoteSocketAddress();
    }

    @Override
    public Address getRemoteAddress() {
        return connection.getRemoteAddress();
    }

    @Override
    public void setRemoteAddress(Address address) {
        connection.setRemoteAddress(address);
    }

    @Override
    public @Nullable UUID getRemoteUuid() {
        return connection.getRemoteUuid();
    }

    @Override
    public void setRemoteUuid(UUID uuid) {
        connection.setRemoteUuid(uuid);
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return connection.getInetAddress();
    }

    @Override
    public void close(String reason, Throwable cause) {
        connection.close(reason, cause);
    }

    @Override
    public String getCloseReason() {
        return connection.getCloseReason();
    }

    @Override
    public Throwable getCloseCause() {
        return connection.getCloseCause();
    }
}
